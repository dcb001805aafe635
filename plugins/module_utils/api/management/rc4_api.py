# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The management API of 1.0.0-rc4 (docs/product-rc4.md 7 to 10).

Most reads are forwarded to the leader. So a member is judged only by what it answers itself.
Answers name processes, and leave this file with the names of members.
"""

from __future__ import annotations

import json
import re
from collections import Counter
from contextlib import suppress
from dataclasses import replace
from typing import Any

from ...basics.errors import Data
from ...basics.names import is_artifact
from ...basics.times import seconds_of, utc
from ...cluster.applications.route_owners import routes_of_slices
from ...cluster.applications.routes import MemberRoutes, RouteTable
from ...cluster.members.ids import name_of
from ...cluster.model import ACTIVE, DRAINING, ON_DUTY, Processes, View
from ...cluster.operator_warnings import OperatorWarning
from ..client import Client, Endpoint, EndpointTrouble, Write
from ..reading import (
    ARTIFACT,
    FLAG,
    MOST_NODES,
    NODE,
    NUMBER,
    Entries,
    Fields,
    below,
    fields,
    read,
    read_list,
)
from .counters import COUNTER, Method
from .handlers import Handlers
from .rc4_applications import Applications

CLUSTER_CONFIG = "/api/v1/cluster/config"
AUTO_HEAL = "/api/v1/cluster/topology/auto-heal"
FORMING = "GENESIS_PENDING"
HEARD = ("Member", "Departing")  # states in a node's membership
MOST_EVENTS = 10_000
SECONDS = len("2026-01-31T12:00:00")
COUNTER_BITS = 16  # of an event's time, below the milliseconds
EXECUTIONS = re.compile(r"exec\|([^|]+)\|([^|]+)\|(?:ok|defect)")


class Rc4(Applications, Handlers):
    NAME = "rc4"
    CAN_ACTIVATE = False
    STATUS = "/api/v1/nodes/status"
    HEALTH = "/health/ready"
    METRICS = "/api/v1/metrics"
    PROMETHEUS = "/api/v1/metrics/prometheus"
    INVOCATIONS = "/api/v1/invocations/metrics"
    CERTIFICATE = "/api/v1/certificates"
    SLICES = "/api/v1/slices"
    SCALE = "/api/v1/scale"
    BLUEPRINT = BLUEPRINTS = "/api/v1/blueprints"
    DEPLOYMENTS = "/api/v1/deploy"
    ROUTES = "/api/v1/nodes/routes"
    TOPOLOGY = "/api/v1/slices/topology"
    SCHEMA = "/api/v1/schema"
    EVENTS = "/api/v1/events"
    THRESHOLDS = "/api/v1/thresholds"
    LEVELS = "/api/v1/logging/levels"
    CONFIG = "/api/v1/config"
    NODE_CONFIG = "/api/v1/config/nodes"
    UNSET_NOTE = "aether-unset."

    def _of_node(self, client: Client, endpoint: Endpoint, path: str, **options: Any) -> Fields:
        """Without its own id in the path, a node forwards the request to the leader."""
        client.allow_admin_key()
        live = read(client, endpoint, "/health/live", accept=(200, 503), **options)
        return read(client, endpoint, below(path, live.node("nodeId")), **options)

    def _view(self, client: Client, endpoint: Endpoint) -> View:
        """A follower whose leader is silent keeps its own answers, and has no leader."""
        try:
            status = self._status(client, endpoint)
        except EndpointTrouble as error:
            return self._before_its_key(client, endpoint, error)
        view = self._own_view(client, endpoint, status)
        try:
            return self._with_state(client, endpoint, view, status)
        except EndpointTrouble as error:
            follows = status.text("leader") != status.text("nodeId")
            waits_for_leader = follows and error.trouble.kind == "hanging"
            if not (waits_for_leader or error.trouble.kind == "error"):
                raise
        with suppress(EndpointTrouble):  # another leader may have been elected during that wait
            later = self._status(client, endpoint)
            if later.text("leader") != status.text("leader"):
                view = self._own_view(client, endpoint, later)
                return self._with_state(client, endpoint, view, later)
        return view

    def _own_view(self, client: Client, endpoint: Endpoint, status: Fields) -> View:
        """Only a process with a seat is ready, and only such processes count as its peers."""
        known = self._processes(client, endpoint, status)
        seated = set(known.voters).intersection(known.live)
        runtime = status.text("runtimeState")
        states = {
            node.node("id"): node.text("derivedStatus")
            for node in status.inner("cluster").objects("nodes", MOST_NODES)
        }
        return View(
            endpoint=endpoint.url,
            name=endpoint.name,
            node_id=_name(client, known.own),
            ready=runtime in ("ACTIVE", DRAINING) and known.own in seated,
            peers=frozenset(_name(client, i) for i in {known.own, *seated}),
            cluster_size=len(known.voters),
            core_nodes=frozenset(_name(client, i) for i in known.voters),
            lifecycle={
                _name(client, i): DRAINING if states.get(i) == DRAINING else ON_DUTY for i in seated
            },
            uptime=status.whole("uptimeSeconds"),
            processes=known,
        )

    def _before_its_key(self, client: Client, endpoint: Endpoint, error: EndpointTrouble) -> View:
        """A node knows the key from the secret only once it is in a cluster. Raises ``error``."""
        if error.trouble.kind != "unauthorized" or not client.sends_admin_key:
            raise error
        live = read(client, endpoint, "/health/live", accept=(200, 503))
        if live.get("ready", FLAG):
            raise error
        own = live.node("nodeId")
        known = Processes(own, live=(own,), known=(own,))
        return View(endpoint.url, endpoint.name, _name(client, own), processes=known)

    def _processes(self, client: Client, endpoint: Endpoint, status: Fields) -> Processes:
        own, voting = status.node("nodeId"), status.inner("voterReconfiguration")
        membership = read(client, endpoint, "/api/v1/cluster/membership")
        states = {m.node("nodeId"): m.text("state") for m in membership.objects("members")}
        stage = voting.sentence("stage")
        voters = [] if stage == FORMING else voting.entries("installedVoters", NODE, MOST_NODES)
        return Processes(
            own,
            voters=tuple(sorted(voters)),
            live=tuple(sorted({own, *(i for i in states if states[i] in HEARD)})),
            dead=tuple(sorted(i for i in states if states[i] == "Dead")),
            stage=stage,
            known=tuple(sorted({own, *states})),
        )

    def _with_state(self, client: Client, endpoint: Endpoint, view: View, status: Fields) -> View:
        """The view with what the leader shows. An entry of a former process keeps its id."""
        if status.text("leader") in ("", "none") or not view.ready:
            return view
        leader = status.node("leader")
        known, state, loaded = view.processes or Processes(""), self._state(client, endpoint), None
        if any(instance.node == known.own for instance in state["instances"]):
            own = read(client, endpoint, below("/api/v1/nodes/slices", known.own))
            loaded = frozenset(own.entries("slices", ARTIFACT))
        names = {i: _name(client, i) for i in known.live}
        state["instances"] = tuple(
            replace(instance, node=names.get(instance.node, instance.node))
            for instance in state["instances"]
        )
        view = replace(view, leader=names.get(leader, leader), loaded=loaded, **state)
        return self.as_leader(client, endpoint, view) if leader == known.own else view

    def as_leader(self, client: Client, endpoint: Endpoint, view: View) -> View:
        """Add the number of seats. A cluster that has just formed does not show it yet."""
        answer = client.read(endpoint, CLUSTER_CONFIG, accept=(200, 404, 409, 500, 503), retries=0)
        if answer.status != 200:
            return view
        config = fields(answer, endpoint, CLUSTER_CONFIG)
        seats = replace(
            view.processes or Processes(""),
            wanted=config.whole("coreCount") or 0,
            floor=config.whole("coreMin") or 0,
        )
        return replace(view, processes=seats)

    def glance(self, client: Client, endpoint: Endpoint) -> str:
        tasks = self.scheduled_tasks(client, endpoint) or {}
        paused = sorted(task for task, is_paused in tasks.items() if is_paused)
        return super().glance(client, endpoint) + json.dumps(paused)

    def route_table(self, client: Client, endpoint: Endpoint) -> RouteTable:
        return {
            route: frozenset(_name(client, node_id) for node_id in node_ids)
            for route, node_ids in super().route_table(client, endpoint).items()
        }

    def member_routes(self, client: Client, endpoint: Endpoint) -> MemberRoutes:
        """Read the member's table. The routes of slices come from the leader."""
        answer = super().member_routes(client, endpoint)
        hosts = {}
        for entry in read(client, endpoint, self.SLICES).objects("slices"):
            active = [one for one in entry.objects("instances") if one.text("state") == ACTIVE]
            names = frozenset(_name(client, one.node("nodeId")) for one in active)
            hosts[entry.artifact("artifact")] = names
        return replace(answer, of_slices=routes_of_slices(answer.of_slices, hosts, answer.table))

    def config_version(self, client: Client, endpoint: Endpoint) -> int:
        return read(client, endpoint, CLUSTER_CONFIG).whole("configVersion") or 0

    def resize(self, seats: int, config_version: int) -> Write:
        body = {"role": "core", "count": seats, "expectedVersion": config_version}
        return "POST", "/api/v1/cluster/scale", body

    def heals_itself(self, client: Client, endpoint: Endpoint) -> bool:
        """Tell whether the leader asks its provider for a node when one is missing."""
        return bool(read(client, endpoint, AUTO_HEAL).get("enabled", FLAG))

    def disable_auto_heal(self) -> Write:
        return "POST", f"{AUTO_HEAL}/disable", {}

    def is_drainable(self, client: Client, endpoint: Endpoint, node_id: str) -> bool:
        """The leader knows the state of a new node only after some seconds."""
        entries = read_list(client, endpoint, "/api/v1/nodes/lifecycle")
        states = {entry.text("nodeId"): entry.text("state") for entry in entries}
        return states.get(node_id) == "READY"

    def connected_peers(self, client: Client, endpoint: Endpoint) -> frozenset[str]:
        known = self._processes(client, endpoint, self._status(client, endpoint))
        return frozenset(_name(client, i) for i in known.live if i != known.own)

    def drain(self, node: str) -> Write:
        """``node``: the id of a process. It cannot be undone (docs/product-rc4.md 6).

        Without ``force``, a slice at its minimum would make the node stop without a drain.
        """
        return "POST", below("/api/v1/nodes/drain", node) + "?force=true", None

    def alert_levels(self, client: Client, endpoint: Endpoint) -> dict[str, tuple[float, float]]:
        return {
            level.exact("metric"): (
                level.need("warning", NUMBER),
                level.need("critical", NUMBER),
            )
            for level in read_list(client, endpoint, self.THRESHOLDS)
        }

    def metrics(self, client: Client, endpoint: Endpoint) -> Entries:
        return [_named(client, load) for load in super().metrics(client, endpoint)]

    def read_load(self, client: Client, endpoint: Endpoint) -> Data:
        return _named(client, super().read_load(client, endpoint))

    def executions(self, client: Client, endpoint: Endpoint) -> Counter[Method]:
        """Only these counts have the local requests to a route with a parameter in its path."""
        own = read(client, endpoint, "/health/live", accept=(200, 503), retries=0).node("nodeId")
        values = read(client, endpoint, self.METRICS, retries=0).inner("load").inner(own)
        counts: Counter[Method] = Counter()
        for key in filter(None, map(EXECUTIONS.fullmatch, values.plain)):
            if is_artifact(key[1]):
                counts[key[1], key[2]] += int(values.need(key[0], COUNTER))
        return counts

    def operator_warnings(self, client: Client, endpoint: Endpoint) -> list[OperatorWarning]:
        events, _is_shortened = self._recent_events(client, endpoint)
        return [_warning(event) for event in events if event.text("type") == "OPERATOR_WARNING"]

    def alerts(self, client: Client, endpoint: Endpoint) -> Data:
        found = read(client, endpoint, "/api/v1/alerts")
        return {name: [a.shown() for a in found.objects(name)] for name in ("active", "history")}

    def _events(self, client: Client, endpoint: Endpoint, since: str = "") -> list[Fields]:
        """With a ``timestamp``, and the member's name in ``details``, as operations read them."""
        after = since and "?sinceSeq=%d" % (seconds_of(since[:SECONDS] + "Z") * 1000)
        found = read_list(client, endpoint, self.EVENTS + after, MOST_EVENTS)
        for event in found:
            milliseconds = int(event.inner("at").number("packed") or 0) >> COUNTER_BITS
            second = utc(milliseconds // 1000).rstrip("Z")
            event.plain["timestamp"] = "%s.%03dZ" % (second, milliseconds % 1000)
            details = event.inner("details")
            if details.text("nodeId"):
                details.plain["nodeId"] = _name(client, details.node("nodeId"))
        return [event for event in found if event.text("timestamp") > since]


def _warning(event: Fields) -> OperatorWarning:
    details = event.inner("details")
    return OperatorWarning(
        code=details.sentence("code"),
        subject=details.sentence("subject"),
        member=details.text("nodeId"),
        node_id=event.inner("at").inner("nodeId").text("id"),
        summary=event.sentence("summary"),
        is_critical=event.text("severity") == "CRITICAL",
    )


def _name(client: Client, node_id: str) -> str:
    return name_of(node_id, client.names)


def _named(client: Client, load: Data) -> Data:
    return {**load, "node": _name(client, load["node"])}


rc4 = Rc4()
