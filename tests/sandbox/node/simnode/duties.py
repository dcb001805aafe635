# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What members write by themselves: that they are on duty, who leads, and as the leader roles and slices (docs/product.md 2).

Each of these is a decision like any other, and leaves a node out of sync that waits at that moment.
"""

from __future__ import annotations

import asyncio
from typing import Any, Dict, List, Optional

from .failing import NO_ENDPOINT
from .settings import RUNBOOK
from .slices import SliceEngine
from .store import Inactive

REGISTER = 2.0  # between two attempts to write that it is on duty
FIRST_ELECTION, PER_RANK = 2.0, 1.0  # the first leader is elected so late, each next id in the peer list tries later
ELECTION = (0.5, 0.75)  # between two attempts
MEETS_WITHIN = 2.0
REPEATS_AFTER = 30.0  # a write without an acknowledgement is sent again


class Duties:
    def __init__(self, node):
        self.node = node
        self.slices = SliceEngine(node)
        self.had_leader = self._leads = self._registering = self._electing = False
        self.known_leader: Optional[str] = None  # the last one that an event told of
        self.overrides: Dict[str, str] = {}  # as this node shows them: it keeps them when the cluster's state is lost
        self._began: Dict[Any, int] = {}  # (artifact, host) -> when its start was told, in milliseconds
        self._written: Optional[asyncio.Future] = None  # the leader's last write
        self._proposal: Optional[asyncio.Future] = None
        self._meets_until = 0.0

    @property
    def leader(self) -> Optional[str]:
        leader = self.node.store.get("leader")
        return leader if self.node.active and (leader == self.node.id or leader in self.node.links) else None

    def _write(self, changes: Dict[str, Any]) -> Optional[asyncio.Future]:
        try:
            return self.node.consensus.submit(changes)
        except Inactive:
            return None

    # --- on duty -----------------------------------------------------------------------------------------------

    def quorum_established(self) -> None:
        self._register()
        if self.had_leader:
            self.node.later(ELECTION[0], self._elect)

    def _register(self):
        if self._registering or self.node.leaving:
            return
        host, port = self.node.settings.peers.get(self.node.id, ("localhost", self.node.settings.cluster_port))
        entry = {"state": "ON_DUTY", "at": self.node.wall_ms(), "inc": self.node.inc, "host": host, "port": port}
        if self._write({"lifecycle/" + self.node.id: entry}) is None:
            self._registering = True
            self.node.later(REGISTER, self._register_again)

    def _register_again(self):
        self._registering = False
        self._register()

    def withdraw(self) -> None:
        """After POST shutdown: leave once no slice runs here; the process stays (docs/product.md 1)."""
        node = self.node
        entry = node.store.get("lifecycle/" + node.id, {})
        if node.gone or (entry.get("state"), entry.get("inc")) != ("SHUTTING_DOWN", node.inc):
            return
        if not any(key.endswith("/" + node.id) for key, _ in node.store.items("instance/")):
            node.leave_cluster()

    # --- electing a leader -------------------------------------------------------------------------------------

    def synchronised(self) -> None:
        """The node has taken somebody's state, or found that there is none. One that is out of sync does none of this."""
        self.node.topics.rebuild()
        self.overrides.update(self.node.store.items("override/"))
        self.overrides.update(self.node.store.items("override-of/%s/" % self.node.id))
        for peer, entry in self.node.store.items("lifecycle/"):
            self._meet(peer, entry)
        self._meets_until = self.node.now() + self.node.t(MEETS_WITHIN)
        if self.node.store.get("leader"):
            self._tell_leader(self.node.store.get("leader"))
            self._propose()
        else:
            self.node.later(FIRST_ELECTION + PER_RANK * self._candidates().index(self.node.id), self._elect)

    def _candidates(self) -> List[str]:
        """The peer list, in order; the runbook's node knows no ids but those of its connections."""
        return sorted(self.node.members() if self.node.settings.api == RUNBOOK else self.node.settings.peers)

    def _propose(self):
        """The lowest id of the own peer list that is connected. The very first leader can only propose itself."""
        if self._proposal is not None and not self._proposal.done():
            return
        candidates = self._candidates()
        if self.had_leader:
            candidates = [c for c in candidates if c in self.node.members()]
        elif candidates[0] != self.node.id:
            return
        self._proposal = self._write({"leader": candidates[0]})

    def leader_lost(self) -> None:
        if not self._electing:
            self._elect()

    def _elect(self):
        self._electing = False
        if self.node.leaving:
            return
        self._propose()
        if self.leader is None:
            self._electing = True
            self.node.later(self.node.random.uniform(*ELECTION), self._elect)

    def _tell_leader(self, leader):
        self.had_leader = True
        if leader != self.known_leader:
            self.known_leader = leader
            self.node.event("LEADER_ELECTED", "Node %s elected as leader" % leader, {"leaderId": leader})

    # --- leading -----------------------------------------------------------------------------------------------

    def connected(self, peer: str) -> None:
        """The leader writes a role for each node that is not in its own peer list: that spoils the join of a new node."""
        if self.leader == self.node.id and not self.node.network.in_peer_list(peer):
            self._write({"role/" + peer: "core"})

    def disconnected(self, peer: str) -> None:
        self.node.routes.forget(peer)
        if self.leader == self.node.id:
            self._write({"lifecycle/" + peer: None})

    def lead(self) -> None:
        """Ten times a second."""
        if self._written is not None and not self._written.done():
            return
        node, led = self.node, self._leads
        if not led and self._is_meeting() and not node.switches.leads_at_once:
            return
        self._leads = self.leader == node.id and not node.leaving
        if not self._leads:
            return
        changes: Dict[str, Any] = {}
        if not led:
            self.slices.failing.forget()
            changes.update(self.slices.rejected())
            changes.update({"lifecycle/" + peer: None for peer, _ in node.store.items("lifecycle/") if peer not in node.members()})
        changes.update(self.slices.tick())
        if changes:
            self._written = self._write(changes)

    # --- what was decided --------------------------------------------------------------------------------------

    def as_understood(self, changes: Dict[str, Any]) -> Dict[str, Any]:
        """A member may take the removal of an entry for that of its routes (docs/product.md 5)."""
        node, understood = self.node, dict(changes)
        for key, value in changes.items():
            is_removal = key.startswith("instance/") and value is None
            if is_removal and node.switches.misses_removals and not key.endswith("/" + node.id):
                node.switches.misses_removals -= 1
                understood[key] = {"state": "ACTIVE", "at": node.store.phase, "ghost": True}
        return understood

    def decided(self, changes: Dict[str, Any]) -> None:
        for key, value in changes.items():
            kind, _, name = key.partition("/")
            if kind == "leader":
                self._tell_leader(value)
            elif kind == "override" or kind == "override-of" and name.startswith(self.node.id + "/"):
                key = name if kind == "override" else name.partition("/")[2]
                self.overrides.pop(key, None)
                self.overrides.update({} if value is None else {key: value})
            elif kind == "lifecycle" and value is not None:
                self._meet(name, value)
            elif kind == "lifecycle" and name == self.node.id:
                self._register()
            elif kind == "blueprint" and value is not None:
                self.slices.failing.applied(name, [entry["artifact"] for entry in value["slices"]])
            elif kind == "target":
                self.slices.believed.pop(name, None)
                self.slices.just_set.add(name)
            elif kind == "unloaded":  # each writes ACTIVE once more, right before it goes
                for instance in value:
                    self._tell_active(*instance.split("/")[1:])
                    self._repeat_unload(instance)
            elif kind == "instance":
                self.node.topics.follow(*name.rsplit("/", 1), self.node.store.get(key))
                self.node.routes.follow(*name.rsplit("/", 1), self.node.store.get(key))
                if value is not None:
                    self._tell_instance(*name.rsplit("/", 1), value)

    def _repeat_unload(self, key: str) -> None:
        """An unload that is repeated hits the instance that runs here by then (docs/product.md 5)."""
        node = self.node

        def repeat() -> None:
            if node.store.get(key):
                self._write({"unloaded": [key], key: None})

        if node.switches.repeats_unloads and key.endswith("/" + node.id):
            node.switches.repeats_unloads -= 1
            node.later(REPEATS_AFTER / node.switches.time_factor, repeat)

    def _repeat_start(self, key: str) -> None:
        """A start that is repeated writes the entry again, also if the instance has gone."""
        node = self.node

        def repeat() -> None:
            if not node.store.get(key):
                self._write({key: {"state": "ACTIVE", "at": node.store.phase, "ghost": True, "phantom": "counted"}})

        if node.switches.repeats_starts and key.endswith("/" + node.id):
            node.switches.repeats_starts -= 1
            node.later(REPEATS_AFTER / node.switches.time_factor, repeat)

    def _tell_instance(self, artifact, host, instance):
        details = {"artifact": artifact, "nodeId": host}
        if instance["state"] == "ACTIVATING":
            self._began[artifact, host] = self.node.wall_ms()
            self.node.event("DEPLOYMENT_STARTED", "Deploying %s to %s" % (artifact, host), details)
        elif instance["state"] == "ACTIVE":
            self.slices.failing.started(artifact)
            self._tell_active(artifact, host)
            if "ghost" not in instance:  # it writes ACTIVE again with its endpoints
                self._tell_active(artifact, host)
                self._repeat_start(f"instance/{artifact}/{host}")
        elif instance["state"] == "FAILED":
            self._began.pop((artifact, host), None)
            self.slices.failing.failed(artifact, instance["reason"])
            if host == self.node.id:
                self.node.say("Failed to load slice %s: %s" % (artifact, instance["reason"]))
            text = "Deployment of %s failed on %s after 193ms: %s" % (artifact, host, instance["reason"])
            self.node.event("DEPLOYMENT_FAILED", text, dict(details, durationMs="193", reason=instance["reason"]), "WARNING")
            if instance["reason"] == NO_ENDPOINT:  # the node writes ACTIVE while it cleans up
                self._tell_active(artifact, host)

    def _tell_active(self, artifact: str, host: str) -> None:
        """Only the first of these events after a start has a duration."""
        summary = f"Deployed {artifact} on {host}"
        details = {"artifact": artifact, "nodeId": host}
        if (artifact, host) in self._began:
            duration = self.node.wall_ms() - self._began.pop((artifact, host))
            summary += f" in {duration}ms"
            details["durationMs"] = str(duration)
        self.node.event("DEPLOYMENT_COMPLETED", summary, details)

    def _is_meeting(self) -> bool:
        """A real node is mostly connected to the nodes on duty before it leads. This one dials only twice a second."""
        on_duty = {peer for peer, entry in self.node.store.items("lifecycle/") if entry["state"] == "ON_DUTY" and entry["host"]}
        return self.node.now() < self._meets_until and not on_duty <= set(self.node.members())

    def _meet(self, peer, entry):
        """Nodes on duty are dialled although they are not in the peer list, unless a request has erased their address."""
        is_known = entry["host"] and peer != self.node.switches.misses_peer
        if entry["state"] == "ON_DUTY" and is_known and peer != self.node.id and self.node.settings.api != RUNBOOK:
            self.node.network.add(peer, entry["host"], entry["port"])
