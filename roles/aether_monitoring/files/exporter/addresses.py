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


class Addresses:
    """The endpoints to ask: those of the configuration, and those that most keepers name."""

    def __init__(self, configured: Sequence[Endpoint]):
        self._configured = {str(endpoint.name): endpoint for endpoint in configured}
        self._current = dict(self._configured)
        self._starts: dict[str, object] = {}  # of each member, as of its last answer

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
            self._starts[node] = view.processes.own if view.processes else _start_of(node, view)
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
        if node not in self._starts:
            return node not in self._configured
        view = look.view(node)
        if view and view.trouble and view.trouble.kind != "down":
            return False
        # It has started since its last answer, and not at this address: its host was replaced.
        starts = {_start_of(node, other) for other in look.views_with_state} - {None}
        return bool(starts) and self._starts[node] not in starts

    def _usable(self, texts: Iterable[str]) -> list[Endpoint]:
        """The key goes to these addresses, so keepers cannot turn TLS off."""
        schemes = {endpoint.url.partition(":")[0] for endpoint in self._configured.values()}
        endpoints: list[Endpoint] = []
        for text in sorted(texts):
            with suppress(AetherError):
                endpoints += parse_endpoints([text])
        return [each for each in endpoints if each.name and each.url.partition(":")[0] in schemes]


def _start_of(node: str, view: View) -> object:
    """Return what changes with each start of a member: its id, or when it went on duty."""
    if view.processes is None:
        return view.lifecycle_at.get(node)
    return next((each for each in view.processes.live if name_in(each) == node), None)
