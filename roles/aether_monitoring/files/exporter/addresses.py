# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Where does each member answer? Aether shows no addresses, so the keepers tell the new ones."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from contextlib import suppress

from aether.api.endpoints import Endpoint, parse_endpoints
from aether.basics.errors import AetherError
from aether.cluster.look import Look
from aether.cluster.members.ids import name_in
from aether.cluster.model import View
from aether.cluster.report import node_id


class Addresses:
    """The endpoints to ask: those of the configuration, and those that most keepers name."""

    def __init__(self, configured: Sequence[Endpoint]):
        self._configured = {str(endpoint.name): endpoint for endpoint in configured}
        self._current = dict(self._configured)
        self._ids: dict[str, str | None] = {}  # the id of each member, as of its last answer

    @property
    def endpoints(self) -> tuple[Endpoint, ...]:
        return tuple(self._current.values())

    def follow(self, views: Sequence[View], told: Iterable[str], listed: Collection[str]) -> None:
        """Choose the endpoints of the next poll. ``told``: by most keepers, each as ID=URL.

        A member keeps an address at which it answers. Else its two addresses take turns, because
        either the configuration or the keepers may be out of date.
        """
        answering = {view.id: view for view in views if view.answers and view.node_id == view.name}
        for node, view in answering.items():
            self._ids[node] = node_id(view)
        chosen = {**self._configured, **{n: e for n, e in self._current.items() if n in listed}}
        for endpoint in self._usable(told):
            node = str(endpoint.name)
            if node in listed and node not in answering:
                has_failed = chosen.get(node) == endpoint
                chosen[node] = self._configured.get(node, endpoint) if has_failed else endpoint
        # A new host may have the address of an old one. Then that of a member comes first.
        by_rank = sorted(chosen, key=lambda node: (node in answering, node in listed))
        owners = {chosen[node].url: node for node in by_rank}
        self._current = {node: chosen[node] for node in sorted(owners.values())}

    def unknown(self, look: Look, replaced: Collection[str]) -> set[str]:
        """Find the members whose silence at the exporter's address proves nothing."""
        silent = set(look.ids) - {view.id for view in look.answering}
        return {node for node in silent if node in replaced or self._is_unknown(look, node)}

    def _is_unknown(self, look: Look, node: str) -> bool:
        if node not in self._ids:
            return node not in self._configured
        view = look.view(node)
        if view and view.trouble and view.trouble.kind != "down":
            return False
        # It has started since its last answer, and not at this address: its host was replaced.
        ids = {_live_id(node, other) for other in look.views_with_state} - {None}
        return bool(ids) and self._ids[node] not in ids

    def _usable(self, texts: Iterable[str]) -> list[Endpoint]:
        """The key goes to these addresses, so keepers cannot turn TLS off."""
        schemes = {endpoint.url.partition(":")[0] for endpoint in self._configured.values()}
        endpoints: list[Endpoint] = []
        for text in sorted(texts):
            with suppress(AetherError):
                endpoints += parse_endpoints([text])
        return [each for each in endpoints if each.name and each.url.partition(":")[0] in schemes]


def _live_id(node: str, view: View) -> str | None:
    """Return the id under which another member hears this one."""
    live = view.processes.live if view.processes else ()
    return next((each for each in live if name_in(each) == node), None)
