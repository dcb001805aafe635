# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Where the API of 1.0.0-rc4 differs in blueprints, migrations and settings.

docs/product-rc4.md 9 and 10 have the facts.
"""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress

from ...api.client import Client, Endpoint, EndpointTrouble
from ...api.management.api import Api
from ...api.reading import Fields, read
from ...basics.names import base
from ...cluster.blueprints import Floor
from ...cluster.failures import Event
from ...cluster.needs import MemberSettings
from ...cluster.succession import superseded

ANY_NODE = "a-member"


class Applications(Api):
    FLOOR = Floor(instances=3, minimum=2)
    CAN_OVERWRITE = HAS_NODE_OVERRIDES = LOSES_RACES = NEEDS_STAND_IN = False
    HAS_ONE_LOG = HOLDS_SLICES = TAKES_OVER = True

    def has_backup(self, client: Client, endpoint: Endpoint) -> bool:
        shown = read(client, endpoint, self.CONFIG).plain.get("backup.enabled")
        return str(shown).lower() == "true"

    def member_settings(self, client: Client, endpoint: Endpoint) -> MemberSettings:
        """Every member shows the configuration of the leader."""
        return super().member_settings(client, endpoint)._replace(is_own=False, has_limits=False)

    def all_slice_events(self, client: Client, endpoints: Sequence[Endpoint]) -> list[Event]:
        for endpoint in endpoints:
            with suppress(EndpointTrouble):
                return self.slice_events(client, endpoint)
        return []

    def _event(self, event: Fields, details: Fields) -> Event:
        """The sources show only the artifact of a failure. Without a node, it is that of any."""
        plain = {"nodeId": ANY_NODE, **details.plain}
        return super()._event(event, Fields(plain, details.source, details.field))

    def former_ids(self, client: Client, endpoint: Endpoint, identity: str) -> list[str]:
        listed = super()._sizes(client, endpoint)
        found = self._superseded(client, endpoint, list(listed))
        return sorted(former for former, successor in found.items() if successor == identity)

    def _sizes(self, client: Client, endpoint: Endpoint) -> dict[str, int]:
        """Without former versions, which stay listed and run nothing."""
        listed = super()._sizes(client, endpoint)
        former = self._superseded(client, endpoint, list(listed))
        return {identity: size for identity, size in listed.items() if identity not in former}

    def _superseded(self, client: Client, endpoint: Endpoint, ids: list[str]) -> dict[str, str]:
        names = [base(identity) for identity in ids]
        versions = [identity for identity in ids if names.count(base(identity)) > 1]
        if not versions:
            return {}
        slices = read(client, endpoint, self.SLICES).objects("slices")
        running = {entry.artifact("artifact") for entry in slices}
        return superseded(self.documents(client, endpoint, versions), running)

    def _missed(self, client: Client, endpoint: Endpoint) -> frozenset[str]:
        """The log also has the failures of former processes, so it does not tell."""
        return frozenset()
