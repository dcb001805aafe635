# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The management API of 1.0.0-alpha and the April candidate (docs/product.md 4)."""

from __future__ import annotations

import contextlib
import re
import time
from collections import Counter
from collections.abc import Sequence
from typing import NamedTuple

from ....api.client import Answer, Client, Endpoint, EndpointTrouble, Write
from ....api.management.api import Api, peers_in
from ....api.management.repository import folder_of
from ....api.reading import (
    ARTIFACT,
    LARGEST,
    MOST,
    MOST_NODES,
    NODE,
    Fields,
    read,
    read_list,
)
from ....basics.errors import Data
from ....basics.times import seconds_of
from ....cluster.failures import BEGUN, STARTED
from ....cluster.heap import MEGABYTE, Samples
from ....cluster.model import View
from ....cluster.routes import RouteTable
from .topic_override import override_in, without_override

LONGEST_NAME = 3000  # characters; a request line may have 4096
OVERRIDE_SET, OVERRIDE_REMOVED = "set", "remove"
CALLS_OF_A_METHOD = re.compile(r"inv\|([^|]+)\|[^|]+\|count")  # the group is its artifact


class Step(NamedTuple):
    """An event of an instance, or of an override for one node."""

    kind: str
    subject: str  # the artifact, or the key
    node: str
    second: int = 0  # by the clock of the member that tells it


class V1(Api):
    NAME = "v1"
    STATUS = "/api/status"
    HEALTH = "/api/health"
    METRICS = "/api/metrics"
    PROMETHEUS = "/api/metrics/prometheus"
    INVOCATIONS = "/api/invocation-metrics"
    CERTIFICATE = "/api/certificate"
    SLICES = "/api/slices"
    SCALE = "/api/scale"
    BLUEPRINT = "/api/blueprint"
    BLUEPRINTS = "/api/blueprints"
    DEPLOYMENTS = "/api/deploy"
    ROUTES = "/api/node/routes"
    TOPOLOGY = "/api/topology"
    SCHEMA = "/api/schema"
    EVENTS = "/api/events"
    THRESHOLDS = "/api/thresholds"
    LEVELS = "/api/logging/levels"
    CONFIG = "/api/config"
    NODE_CONFIG = "/api/config/node"

    def __init__(self) -> None:
        super().__init__()
        self.TELLS["workers"] = ("cluster", self.workers)

    def recognise(self, answer: Answer) -> bool:
        """Whether this is v1's answer to ``GET /health``, which it does not have (3-ready)."""
        return answer.status == 404 and answer.text.startswith("File not found")

    def _view(self, client: Client, endpoint: Endpoint) -> View:
        """It takes seven small reads over one connection, one more if the member has slices, and
        one for each blueprint if a slice has no instance.
        """
        ready = client.read(endpoint, "/health/ready", accept=(200, 503))
        status = self._status(client, endpoint)
        node, leader = status.node("nodeId"), status.text("leader", "none")
        lifecycle = read_list(client, endpoint, "/api/nodes/lifecycle", MOST_NODES)
        topology = read(client, endpoint, "/api/cluster/topology")
        state, loaded = self._state(client, endpoint), None
        if any(i.node == node for i in state["instances"]):
            loaded = self.loaded(client, endpoint)
        return View(
            endpoint=endpoint.url,
            name=endpoint.name,
            node_id=node,
            ready=ready.status == 200,
            leader=None if leader in ("", "none") else status.node("leader"),
            peers=peers_in(status),
            cluster_size=topology.count("clusterSize"),
            core_nodes=frozenset(topology.entries("coreNodes", NODE, MOST_NODES)),
            lifecycle={e.node("nodeId"): e.sentence("state") for e in lifecycle},
            lifecycle_at={
                e.node("nodeId"): e.plain["updatedAt"] / 1000
                for e in lifecycle
                if e.whole("updatedAt")
            },
            loaded=loaded,
            uptime=status.whole("uptimeSeconds"),
            **state,
        )

    def loaded(self, client: Client, endpoint: Endpoint) -> frozenset[str]:
        """Read the slices that the node has loaded, by its own word."""
        return frozenset(read(client, endpoint, "/api/node/slices").entries("slices", ARTIFACT))

    def steps(self, client: Client, endpoint: Endpoint) -> tuple[list[Step], bool]:
        """Read the member's events in its own order, and whether they reach back to its start."""
        events, is_shortened = self._recent_events(client, endpoint)
        steps = []
        for event in events:
            kind = event.text("type")
            details = event.inner("details")
            if kind in (BEGUN, STARTED):
                artifact = details.artifact("artifact")
                steps.append(Step(kind, artifact, details.node("nodeId"), _second_of(event)))
            elif kind == "CONFIG_CHANGED":
                node = details.text("scope").partition("node:")[2]
                steps.append(Step(details.text("action"), details.text("key"), node))
        return steps, len(events) < MOST and not is_shortened

    def shown_overrides(self, client: Client, endpoint: Endpoint) -> dict[str, str | None]:
        """Read the overrides, with those that protect a subscription for the moment."""
        return super().overrides(client, endpoint)

    def overrides(self, client: Client, endpoint: Endpoint) -> dict[str, str | None]:
        """Leave out what protects a subscription: it must never reach a saved state."""
        return without_override(self.shown_overrides(client, endpoint))

    def route_table(self, client: Client, endpoint: Endpoint) -> RouteTable:
        """Leave out hosts that the member is not connected to: it answers 504 instead of asking."""
        table = super().route_table(client, endpoint)
        if not table:
            return table
        connected = peers_in(read(client, endpoint, self.STATUS))
        return {route: hosts & connected for route, hosts in table.items() if hosts & connected}

    def glance(self, client: Client, endpoint: Endpoint) -> str:
        """It also changes when the member loses a route, or has its topic names overridden."""
        routes = sorted(self.route_table(client, endpoint))
        override = override_in(self.shown_overrides(client, endpoint))
        return f"{super().glance(client, endpoint)} {routes} {override}"

    def connected_peers(self, client: Client, endpoint: Endpoint) -> frozenset[str]:
        """Nodes that a member is connected to, also passive ones that are no members.

        It answers this before it is ready.
        """
        status = read(client, endpoint, self.STATUS)
        return peers_in(status) - {status.node("nodeId")}

    def peers_since_start(self, client: Client, endpoint: Endpoint) -> set[str]:
        """The nodes to which a member has been connected, even for a moment. Empty if unknown."""
        try:
            told = read_list(client, endpoint, self.EVENTS)
            return {
                e.inner("details").node("nodeId") for e in told if e.text("type") == "NODE_JOINED"
            }
        except EndpointTrouble:
            return set()

    def lifecycle_requests(self, client: Client, endpoint: Endpoint) -> dict[str, float]:
        """Read when this member was last asked to drain or activate each node."""
        return {
            event.inner("details").node("nodeId"): _moment_of(event)
            for event in self._events(client, endpoint)
            if event.text("type") == "NODE_LIFECYCLE_CHANGED"
        }

    def activate(self, node: str) -> Write:
        """Put ``node`` back on duty (docs/product.md 5)."""
        return "POST", "/api/node/activate/" + node, None

    def drain(self, node: str) -> Write:
        """Any member accepts it (docs/product.md 5)."""
        return "POST", "/api/node/drain/" + node, None

    def make_it_send(self, client: Client, endpoint: Endpoint) -> None:
        """Make a member send about 100 KB to the others: it asks them for long names.

        Nothing changes. The member notices then which others do not take what it sends
        (docs/product.md 2). Only three members own a name, so each request has another one.
        """
        batch = int(time.monotonic())

        def ask(number: int) -> None:
            with contextlib.suppress(EndpointTrouble):  # members that are gone do not answer
                name = f"x.{'x' * LONGEST_NAME}:x{batch}-{number}:1.0.0"
                client.read(endpoint, "/repository/info/" + folder_of(name), retries=0)

        client.ask_all(ask, range(30))

    def samples(self, client: Client, endpoint: Endpoint, members: Sequence[str]) -> Samples:
        """Read the latest sample of each member, as this one has it."""
        load = read(client, endpoint, self.METRICS).inner("load")
        served: dict[str, list[int]] = {}
        heaps = []
        for sample in map(load.inner, members):
            matches = filter(None, map(CALLS_OF_A_METHOD.fullmatch, sample.plain))
            for artifact, methods in Counter(match[1] for match in matches).items():
                served.setdefault(artifact, []).append(methods)
            heap = sample.number("heap.max")
            if heap and 0 < heap < LARGEST:  # a JVM answers -1 for unknown values
                heaps.append(round(heap / MEGABYTE))
        return Samples(served, min(heaps, default=0))

    def alerts(self, client: Client, endpoint: Endpoint) -> Data:
        """Each has its own path, because the path for both returns JSON inside strings."""
        names = ("active", "history")
        return {
            n: [a.shown() for a in read_list(client, endpoint, "/api/alerts/" + n)] for n in names
        }

    def workers(self, client: Client, endpoint: Endpoint) -> list[str]:
        """The nodes that the product made workers (docs/product.md 2)."""
        nodes = read(client, endpoint, "/api/nodes").objects("nodes", MOST_NODES)
        return [node.node("nodeId") for node in nodes if node.text("role") == "WORKER"]


def _second_of(event: Fields) -> int:
    whole_seconds = event.text("timestamp").removesuffix("Z").partition(".")[0]
    try:
        return seconds_of(f"{whole_seconds}Z")
    except ValueError:
        raise event.unfit("a time", "timestamp") from None


def _moment_of(event: Fields) -> float:
    fraction = re.search(r"\.[0-9]+", event.text("timestamp"))
    return _second_of(event) + (float(fraction[0]) if fraction else 0.0)


v1 = V1()
