# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the view of a member (docs/product.md 4 and 8).

Most reads are forwarded to the leader. So a member is judged only by what it answers itself.
Answers name processes, and leave this file with the names of members.
"""

from __future__ import annotations

import json
from contextlib import suppress
from dataclasses import replace

from ...basics.errors import Data
from ...cluster.model import DRAINING, ON_DUTY, Instance, Processes, View
from ..client import Client, Endpoint, EndpointTrouble
from ..reading import (
    ARTIFACT,
    FLAG,
    MOST_NODES,
    NODE,
    Fields,
    below,
    fields,
    read,
)
from ..untrusted import printable
from .blueprints import Blueprints
from .own_answers import STATUS, member_name, of_node
from .settings import DEFAULT_THRESHOLDS

CLUSTER_CONFIG = "/api/v1/cluster/config"
FORMING = "GENESIS_PENDING"
HEARD = ("Member", "Departing")  # states in a node's membership


class Views(Blueprints):
    def read_view(self, client: Client, endpoint: Endpoint) -> View:
        """A member that cannot be read has a view with its ``trouble``.

        All requests together take at most twice the time limit of one.
        """
        try:
            with client.within(requests=2):
                return self._view(client, endpoint)
        except EndpointTrouble as error:
            return View(endpoint=endpoint.url, name=endpoint.name, trouble=error.trouble)

    def _view(self, client: Client, endpoint: Endpoint) -> View:
        """A follower whose leader is silent keeps its own answers, and has no leader."""
        try:
            status = of_node(client, endpoint, STATUS)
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
            later = of_node(client, endpoint, STATUS)
            if later.text("leader") != status.text("leader"):
                view = self._own_view(client, endpoint, later)
                return self._with_state(client, endpoint, view, later)
        return view

    def _own_view(self, client: Client, endpoint: Endpoint, status: Fields) -> View:
        """Only a process with a seat is ready, and only such processes count as its peers."""
        known = self._processes(client, endpoint, status)
        seated = set(known.voters).intersection(known.live)
        runtime = status.text("runtimeState")
        nodes = status.inner("cluster").objects("nodes", MOST_NODES)
        states = {node.node("id"): node.text("derivedStatus") for node in nodes}
        draining = {node_id for node_id, state in states.items() if state == DRAINING}
        return View(
            endpoint=endpoint.url,
            name=endpoint.name,
            node_id=member_name(client, known.own),
            ready=runtime in ("ACTIVE", DRAINING) and known.own in seated,
            peers=frozenset(member_name(client, i) for i in {known.own, *seated}),
            cluster_size=len(known.voters),
            core_nodes=frozenset(member_name(client, i) for i in known.voters),
            lifecycle={
                member_name(client, i): DRAINING if i in draining else ON_DUTY for i in seated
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
        return View(endpoint.url, endpoint.name, member_name(client, own), processes=known)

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
        """The view with what the leader shows, without the instances of dead processes.

        The entry of another process that the member does not hear keeps its id.
        """
        if status.text("leader") in ("", "none") or not view.ready:
            return view
        leader = status.node("leader")
        known, state, loaded = view.processes or Processes(""), self._state(client, endpoint), None
        if any(instance.node == known.own for instance in state["instances"]):
            own = read(client, endpoint, below("/api/v1/nodes/slices", known.own))
            loaded = frozenset(own.entries("slices", ARTIFACT))
        names = {i: member_name(client, i) for i in known.live}
        state["instances"] = tuple(
            replace(instance, node=names.get(instance.node, instance.node))
            for instance in state["instances"]
            if instance.node not in known.dead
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

    def connected_peers(self, client: Client, endpoint: Endpoint) -> frozenset[str]:
        """Nodes that a member is connected to. It answers this before it is ready."""
        known = self._processes(client, endpoint, of_node(client, endpoint, STATUS))
        return frozenset(member_name(client, i) for i in known.live if i != known.own)

    def glance(self, client: Client, endpoint: Endpoint) -> str:
        """A text that changes when the member shows another state or other members.

        Much faster than a full view. Raises EndpointTrouble.
        """
        status = of_node(client, endpoint, STATUS)
        slices = read(client, endpoint, self.SLICES).objects("slices")
        names = ("artifact", "targetInstances", "minInstances")
        wanted = sorted(str([s.plain.get(name) for name in names]) for s in slices)
        instance_count = sum(len(s.entries("instances")) for s in slices)
        others = [self.alert_levels(client, endpoint), self.levels(client, endpoint)]
        seen = [status.text("leader"), sorted(peers_in(status)), wanted, instance_count, others]
        seen += [self._sizes(client, endpoint), self.overrides(client, endpoint)]
        tasks = self.scheduled_tasks(client, endpoint)
        seen.append(sorted(task for task, is_paused in tasks.items() if is_paused))
        return json.dumps(seen, sort_keys=True)

    def _state(self, client: Client, endpoint: Endpoint) -> Data:
        """The fields of a view that are about slices, blueprints and thresholds."""
        slices = read(client, endpoint, self.SLICES).objects("slices")
        sizes = self._sizes(client, endpoint)
        targets, in_blueprints = self._wanted_slices(client, endpoint, sizes, slices)
        instances = tuple(
            Instance(
                s.artifact("artifact"),
                i.node("nodeId"),
                i.sentence("state"),
                i.sentence("failureReason"),
            )
            for s in slices
            for i in s.objects("instances")
        )
        evidence = [
            *(("blueprint %s" % identity, "%d slices" % size) for identity, size in sizes.items()),
            *(
                ("threshold %s" % printable(metric), "%s/%s" % levels)
                for metric, levels in self.state_levels(client, endpoint).items()
                if DEFAULT_THRESHOLDS.get(metric) != levels
            ),
            *(("slice %s" % artifact, "%d wanted" % n) for artifact, n in in_blueprints.items()),
        ]
        return {
            "evidence": tuple(sorted(evidence)),
            "instances": instances,
            "targets": targets,
            "minimums": {s.artifact("artifact"): s.count("minInstances") for s in slices},
            "blueprints": tuple(sizes),
        }


def peers_in(status: Fields) -> frozenset[str]:
    nodes = status.inner("cluster").objects("nodes", MOST_NODES)
    return frozenset(node.node("id") for node in nodes)
