# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The life of one process, without a clock or a transport (docs/product.md 3 and 6).

Who runs it calls ``step`` with the time and the beacons of the nodes that it reaches: whenever one
of those changes, and at ``wake``. In between nothing happens.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable
from typing import Any

from . import backup, copies, logs, seats, slices, targets
from .answers import Failure
from .disk import Disk
from .membership import BOOT_GRACE, Membership
from .meter import Meter
from .settings import Settings
from .state import Beacon, State, Table
from .switches import Switches
from .tls import realm

BOOT, SYNC, DRAIN, STOP = 3.0, 1.0, 3.0, 2.0  # seconds; none of them was measured
STOP_LIMIT, FLUSH = 30.0, 5.0
KEPT_EVENTS = 200
LIVE = ("JOINING", "ACTIVE")
DUTIES = (
    seats.assign,
    seats.drain_surplus,
    seats.mark_departures,
    copies.place,
    slices.place,
    targets.watch,
)


class Node:
    def __init__(
        self,
        settings: Settings,
        switches: Switches,
        disk: Disk,
        token: str,
        now: float,
        say: Callable[[str], None],
    ):
        self.settings, self.switches, self.disk, self.say = settings, switches, disk, say
        self.id, self.token, self.realm = settings.node_id, token, realm(settings.secret)
        self.address = settings.peers[self.id]
        self.now = self.started = self.wake = now
        self.runtime = "STARTING"
        self.exit_code: int | None = None
        self.state = State()
        self.membership = Membership(self)
        self.leader = ""
        self.candidates = [self.id]
        self.first_asked: dict[tuple[str, int, int], float] = {}  # by stream, partition and epoch
        self.loaded: Table = {}
        self.written: Table = {}  # path -> what tells whether that file is up to date
        self.meter = Meter(switches, lambda: self.loaded)
        self.forwarded_requests = 0
        self.certificate: Any = None  # set by who serves its ports with TLS
        self.is_armed = self.has_majority = self.is_listening = False
        self._in_sync_at = self._halts_at = self._ends_at = math.inf
        self._ends_with = 0
        say("Starting Aether node NodeId[id=%s] on port %d" % (self.id, settings.cluster_port))

    # --- for who runs it

    def step(self, now: float, beacons: Iterable[Beacon]) -> None:
        self.now, self.wake = now, math.inf
        if self.is_due(self._ends_at):
            self.exit_code = self._ends_with
            return
        if self.runtime == "STOPPED" or not self._has_booted():
            return
        self.membership.hear(beacons)
        if self.membership.is_refused:
            self.say("FATAL: this node's identity %s was refused by the cluster" % self.id)
            self.exit_code = 78
            return
        self._copy_state()
        if not self.state.voters:
            self._form()
        if self.state.voters:
            self._take_part()
            self._write_files()

    def terminate(self, now: float) -> None:
        """SIGTERM"""
        if self.runtime != "STOPPED":
            self.say("Shutdown requested, stopping node...")
            self.runtime, self.leader = "STOPPED", ""
            lasts = STOP + self.switches.stop_delay
            self._ends_at, self._ends_with = now + lasts, 143
            if lasts > STOP_LIMIT:
                self.say("Node did not stop within 30 s")
                self._ends_at, self._ends_with = now + STOP_LIMIT + FLUSH, 3

    def beacon(self) -> Beacon:
        view, state, switches = self.membership, self.state, self.switches
        return Beacon(
            self.id,
            self.token,
            self.realm,
            self.address,
            self.settings.role,
            [p for p, b in view.heard.items() if not b.origin and seats.is_admitted(self, p)],
            self.runtime,
            switches.build_version,
            self.leader,
            view.tokens,
            view.retired,
            [member.address for member in view.members.values() if member.state == "Member"],
            self.candidates,
            self.loaded,
            switches.load(),
            state.origin,
            [state.term, state.index],
            state,
        )

    # --- for its parts

    def is_due(self, moment: float) -> bool:
        """Asks to be woken at that moment, if it has not come."""
        if self.now < moment:
            self.wake = min(self.wake, moment)
        return self.now >= moment

    def milliseconds(self, moment: float) -> int:
        return int(moment * self.switches.time_factor * 1000)

    def ready(self) -> list[str]:
        """The nodes that it reaches and that can take work, with itself."""
        found = [p for p, beacon in self.membership.heard.items() if beacon.runtime == "ACTIVE"]
        found += [self.id] if self.runtime == "ACTIVE" else []
        return sorted(peer for peer in found if peer not in self.state.drains)

    def is_warm(self) -> bool:
        """Tell whether the first seconds after forming are over."""
        return self.now >= self.state.formed_at + self.switches.warm_up

    def can_write(self) -> bool:
        heard = self.membership.heard
        reached = sum(voter == self.id or voter in heard for voter in self.state.voters)
        return self.leader == self.id and reached >= self.state.majority

    def write(self, **changes: Any) -> None:
        if not self.can_write():
            raise Failure(503, "QuorumPaused: node %s cannot commit" % self.id)
        if any(getattr(self.state, name) != value for name, value in changes.items()):
            self.state = self.state._replace(index=self.state.index + 1, **changes)

    def event(self, kind: str, summary: str, severity: str = "INFO", **details: str) -> None:
        if kind.startswith("BLUEPRINT_") and not self.switches.leader_owns_events:
            return
        at = {"packed": self.milliseconds(self.now) << 16, "nodeId": {"id": self.id}}
        event = dict(type=kind, at=at, severity=severity, summary=summary, details=details)
        events = [*self.state.events[1 - KEPT_EVENTS :], event]
        self.write(events=events, event_count=self.state.event_count + 1)

    # --- its steps

    def _has_booted(self) -> bool:
        if not self.is_listening and self.is_due(self.started + BOOT + self.switches.boot_delay):
            self.runtime, self.is_listening = "JOINING", True
            self.say("Node NodeId[id=%s] is running. Press Ctrl+C to stop." % self.id)
        return self.is_listening

    def _copy_state(self) -> None:
        for beacon in self.membership.heard.values():
            theirs = beacon.state
            if theirs is None or beacon.version <= [self.state.term, self.state.index]:
                continue
            # A survivor without a majority cannot bring a new node in sync.
            is_admitted = beacon.leader and self.id in beacon.admits
            if self.state.voters or is_admitted or self.id in theirs.voters:
                self.state = theirs
            elif self.id in theirs.drains:
                self._drain("COMMANDED")

    def _form(self) -> None:
        heard = self.membership.heard
        founders = self.settings.genesis_voters
        if founders and self.id not in founders:
            return
        size = len(founders or self.settings.peers)
        self.candidates = voters = founders or sorted({*self.candidates, *heard})
        agreeing = 1 + sum(b.candidates == voters and not b.origin for b in heard.values())
        is_complete = agreeing == len(voters) == size
        if self.switches.forms_with_majority and not is_complete:
            is_complete, voters = agreeing > size // 2, sorted(self.settings.peers)
        if is_complete and self.id == self.candidates[0]:
            self.state = backup.restored(self, self._first_state(voters))

    def _first_state(self, voters: list[str]) -> State:
        """Return the state of a new cluster. Its size follows from the peers, not the founders."""
        size = len(self.settings.peers)
        ceiling = max(size, self.settings.core_max or seats.MOST_VOTERS)
        return State(
            origin=self.token,
            lineage=self.token,
            term=1,
            index=1,
            leader=self.id,
            voters=voters,
            founders=voters,
            ever_voted=voters,
            wanted=size,
            core_min=size,
            core_max=ceiling if ceiling % 2 else ceiling + 1,
            formed_at=self.now,
        )

    def _take_part(self) -> None:
        members = self.membership.having("Member")
        voting = [voter for voter in self.state.voters if voter in members]
        self.has_majority = len(voting) >= self.state.majority
        is_led = self.has_majority and self.state.leader in voting
        self.leader = self.state.leader if is_led else ""
        if self.has_majority and not is_led:
            self._elect(voting)
        self._outvote_rival()
        self.is_due(self.state.formed_at + self.switches.warm_up)
        self._become_ready()
        self._watch_majority()
        if self.id in self.state.drains:
            self._drain("COMMANDED")
        slices.load(self)
        for duty in DUTIES:
            if self.can_write():
                duty(self)

    def _write_files(self) -> None:
        if self.settings.backup_file:
            logs.write(self)
            if self.can_write():
                backup.write(self)

    def _elect(self, voting: list[str]) -> None:
        """The first of a majority that has no leader, once it has their newest state."""
        heard, state = self.membership.heard, self.state
        unled = [v for v in voting if v == self.id or (v in heard and not heard[v].leader)]
        is_newest = all(b.version <= [state.term, state.index] for b in heard.values())
        if len(unled) >= state.majority and unled[0] == self.id and is_newest:
            self.state = state._replace(term=state.term + 1, leader=self.id)
            self.leader = self.id
            if self.can_write():
                self.event("LEADER_ELECTED", "Node %s leads" % self.id, leaderId=self.id)

    def _outvote_rival(self) -> None:
        """Of two that were elected in one term, the first begins a new one, and all follow it."""
        term = self.state.term
        heard = self.membership.heard
        rivals = [peer for peer, b in heard.items() if b.leader == peer and b.version[0] == term]
        if self.leader == self.id and rivals and self.id < min(rivals):
            self.state = self.state._replace(term=term + 1)

    def _become_ready(self) -> None:
        if self.runtime == "JOINING" and self.leader and not self.switches.never_ready:
            self._in_sync_at = min(self._in_sync_at, self.now + SYNC)
            if self.is_due(self._in_sync_at):
                self.runtime = "ACTIVE"

    def _watch_majority(self) -> None:
        if self.has_majority:
            self.is_armed, self._halts_at = True, math.inf
        elif self.is_armed and not self.switches.never_halts:
            self._halts_at = min(self._halts_at, self.now + self.settings.split_timeout)
            if self.is_due(max(self._halts_at, self.started + BOOT_GRACE)):
                self._drain("QUORUM_LOSS")

    def _drain(self, reason: str) -> None:
        if self.runtime not in LIVE:
            return
        self.say("DrainProcedure: DRAINING (reason=%s)" % reason)
        self.runtime, self.leader = "DRAINING", ""
        if not (self.switches.drain_never_ends and reason == "COMMANDED"):
            self._ends_at, self._ends_with = self.now + DRAIN, 2
            self.is_due(self._ends_at)
