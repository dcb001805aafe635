# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Where the API of 1.0.0-rc4 differs in blueprints, migrations and settings.

docs/product-rc4.md 9 and 10 have the facts.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from contextlib import suppress

from ...basics.findings import Finding
from ...basics.names import base
from ...basics.times import utc
from ...cluster.applications import predictions
from ...cluster.applications.blueprints import Document, Floor
from ...cluster.applications.failures import DELETED, FAILED, Event, short_reason
from ...cluster.applications.needs import Manifest
from ...cluster.applications.succession import as_running, superseded
from ...saving.blueprint_files import noted_ids
from ..client import Client, Endpoint, EndpointTrouble
from ..reading import ARTIFACT, Fields, below, known, read
from .api import Api

ANY_NODE, ANY_SLICE = "a-member", "a slice"
GIVEN_UP = ("FAILED", "ROLLED_BACK")
LATEST = 2**33  # seconds since 1970 that a date can still show


class Applications(Api):
    # A minimum as high as the count would refuse every drain.
    FLOOR = Floor(instances=3, minimum=2, holds_counts=False, counts_drift=True)
    HAS_NODE_OVERRIDES = False
    HAS_ONE_LOG = HOLDS_SLICES = True
    OUTAGE_SECONDS = 1  # measured on real nodes with test-echo

    def unloadable(self, manifests: Iterable[Manifest]) -> list[Finding]:
        return list(predictions.unloadable(manifests))

    def conflicts(
        self,
        slices: Collection[str],
        manifests: Mapping[str, Manifest],
        others: Iterable[Manifest] = (),
    ) -> list[Finding]:
        return list(predictions.conflicts(slices, manifests, others))

    def needs_disks(self, places: list[str]) -> bool:
        """The API does not show aether.toml."""
        return False

    def upload_obstacle(self, artifact: str, overwrites: bool) -> str:
        if artifact.endswith("-SNAPSHOT"):
            return "takes no SNAPSHOT"
        return "has other content under this version, and cannot overwrite it" if overwrites else ""

    def documents(self, client: Client, endpoint: Endpoint, ids: Iterable[str]) -> list[Document]:
        found = super().documents(client, endpoint, ids)
        slices = read(client, endpoint, self.SLICES).objects("slices") if found else []
        listed = {entry.artifact("artifact"): entry.text("version") for entry in slices}
        return as_running(found, [a for a, wanted in listed.items() if a.endswith(":" + wanted)])

    def removals(self, client: Client, endpoint: Endpoint, ids: Sequence[str]) -> list[Event]:
        """Events get lost and expire. The status keeps a failure until the blueprint is deleted."""
        asked = {*ids, *noted_ids(self.overrides(client, endpoint))}
        listed = set(map(base, super()._sizes(client, endpoint))) if asked else set()
        gone = sorted(identity for identity in asked if base(identity) not in listed)
        return [event for identity in gone for event in self._outcome(client, endpoint, identity)]

    def _outcome(self, client: Client, endpoint: Endpoint, identity: str) -> list[Event]:
        path = below(self.BLUEPRINT + "/status", identity)
        status = known(client, endpoint, path, "Blueprint not found")
        if status is None:
            return [Event("", DELETED, identity)]
        if status.text("overallStatus") not in GIVEN_UP:
            return []
        at = utc(min((status.whole("timestampMs") or 0) // 1000, LATEST))
        reason = short_reason(status.text("cause"))
        slices = status.entries("failingSlices", ARTIFACT)  # all of the blueprint
        events = self.all_slice_events(client, [endpoint])
        told = [e for e in events if e.artifact in slices and e.reason == reason]
        instance = max(told).instance if told else (ANY_SLICE, ANY_NODE)
        return [Event(at, FAILED, identity, *instance, reason)]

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
        return superseded(super().documents(client, endpoint, versions), running)
