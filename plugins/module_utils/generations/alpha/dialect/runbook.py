# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The API as the scaling runbook describes it (docs/product.md 10).

It shows a quorum, a node list and slices, but no node id, no leader, no lifecycle and no peer list.
Node lists may have strings or objects.
"""

from __future__ import annotations

import time

from ....api.client import Answer, Client, Endpoint, Write
from ....api.management.api import Api
from ....api.minting import by_hand
from ....api.reading import (
    FLAG,
    MOST_NODES,
    NODE,
    NUMBER,
    Fields,
    read,
    read_list,
)
from ....basics.errors import Data
from ....basics.names import is_artifact, is_node_id
from ....cluster.counters import Counters
from ....cluster.model import ACTIVE, Instance, View

# Of an instance, the runbook promises only ``nodeId``.
NAME_FIELDS = ("artifact", "slice", "name")
ACTIVE_STATES = ("", ACTIVE, "RUNNING", "READY", "STARTED", "HEALTHY", "UP")
UNNAMED = "an unnamed slice"


class Runbook(Api):
    NAME = "runbook"
    HAS_IDS = HAS_LEADER = HAS_LIFECYCLE = HAS_LISTS = SHOWS_STATE = False
    HAS_COUNTERS = False
    CAN_ACTIVATE = CAN_APPLY = CAN_STORE = False
    HEALTH = "/health"

    def __init__(self) -> None:
        self.TELLS = {
            "metrics": ("member", self.own_metrics),
            "certificate": ("member", self.certificate),
        }

    def recognise(self, answer: Answer) -> bool:
        """True if the answer to ``GET /health`` has a quorum."""
        return isinstance(answer.document, dict) and "quorum" in answer.document

    def _view(self, client: Client, endpoint: Endpoint) -> View:
        """The id comes from the name of the endpoint."""
        instances = tuple(map(_instance, read_list(client, endpoint, "/slices")))
        return View(
            endpoint=endpoint.url,
            name=endpoint.name,
            node_id=endpoint.name,
            ready=read(client, endpoint, self.HEALTH, accept=(200, 503)).need("quorum", FLAG),
            peers=self.connected_peers(client, endpoint) | {endpoint.name or ""},
            instances=instances,
            has_lifecycle=self.HAS_LIFECYCLE,
            has_leader=self.HAS_LEADER,
            has_lists=self.HAS_LISTS,
        )

    def connected_peers(self, client: Client, endpoint: Endpoint) -> frozenset[str]:
        """The others in the member's node list: strings, or objects with an id."""
        status = read(client, endpoint, "/cluster/status")
        if all(isinstance(entry, str) for entry in status.entries("nodes")):
            return frozenset(status.entries("nodes", NODE, MOST_NODES)) - {endpoint.name}
        nodes = status.objects("nodes", MOST_NODES)
        return frozenset(map(_id_of, nodes)) - {endpoint.name}

    def drain(self, node: str) -> Write:
        """It goes to the node itself, which does not report the end (docs/product.md 10)."""
        return "POST", "/admin/drain", None

    def said_no(self, answer: Answer) -> str:
        """Always empty: this API refuses with an HTTP error."""
        return ""

    def deployments(self, client: Client, endpoint: Endpoint) -> list[str]:
        """This API shows no deployments."""
        return []

    def own_metrics(self, client: Client, endpoint: Endpoint) -> Data:
        """The member's own cpu and heap, as parts of 1."""
        load = read(client, endpoint, "/metrics").pick(NUMBER, cpu="cpu.usage", heap="heap.usage")
        return {**load, "heap_used": None, "heap_max": None}

    def read_load(self, client: Client, endpoint: Endpoint) -> Data:
        """Read the member's own gauges (docs/product.md 10)."""
        load = self.own_metrics(client, endpoint)
        del load["heap_used"]
        return {"node": endpoint.name, **load}

    def read_counters(self, client: Client, endpoint: Endpoint) -> Counters:
        """This API shows no counters."""
        return Counters(time.monotonic())

    def certificate(self, client: Client, endpoint: Endpoint) -> Data:
        """The times of the member's certificate, from its TLS connection (docs/product.md 10)."""
        return by_hand(client.read(endpoint, self.HEALTH, accept=(200, 503)).certificate)


def _id_of(node: Fields) -> str:
    present = [field for field in ("id", "nodeId", "name") if field in node.plain]
    return node.node(present[0] if present else "nodeId")


def _instance(entry: Fields) -> Instance:
    state = (entry.sentence("state") or entry.sentence("status")).upper()
    if state in ACTIVE_STATES:
        state = ACTIVE
    return Instance(_slice_of(entry), entry.node("nodeId"), state, entry.text("failureReason"))


def _slice_of(entry: Fields) -> str:
    """Find coordinates in any field, or else a plain name."""
    strings = {field: value for field, value in entry.plain.items() if isinstance(value, str)}
    names = [strings[field] for field in NAME_FIELDS if field in strings]
    candidates = [*filter(is_artifact, [*names, *strings.values()]), *filter(is_node_id, names)]
    return candidates[0] if candidates else UNNAMED


runbook = Runbook()
