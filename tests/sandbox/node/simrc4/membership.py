# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""One node's view of the others: who lives, and whose id is spent (docs/product.md 3)."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from typing import TYPE_CHECKING

from .state import Beacon, Table

if TYPE_CHECKING:
    from .node import Node

NOTICE = 3.5  # seconds until a silent member is a suspect
BOOT_GRACE = 75.0  # so long a node does not halt, nor give up on a peer that it never saw
FORGET = 60.0  # with the switch remembers_dead off
STATES = {"DRAINING": "Departing", "STOPPED": "Dead"}  # by what the peer says of itself


@dataclass
class Member:
    address: str
    state: str
    since: float  # of its silence, or of its death
    last: Beacon | None = None
    in_contact: bool = False


class Membership:
    def __init__(self, node: Node):
        self.node = node
        self.members = {
            peer: Member(address, "Observed", node.now)
            for peer, address in node.settings.peers.items()
            if peer != node.id
        }
        self.tokens: Table = {}
        self.retired: list[str] = []
        self.heard: dict[str, Beacon] = {}
        self.is_refused = False
        self.noticed_after = 0.0  # how much of a silence the transport has waited already

    def state_of(self, peer: str) -> str:
        """Empty for an unknown id."""
        if peer == self.node.id:
            return STATES.get(self.node.runtime, "Member")
        return self.members[peer].state if peer in self.members else ""

    def role_of(self, peer: str) -> str:
        """Those in the node's own peer list are cores. Any other has to say what it is."""
        if peer in self.node.settings.peers:
            return "core"
        last = self.members[peer].last
        if last and last.role:
            return last.role
        return "core" if self.node.switches.blank_role_is_core else ""

    def having(self, *states: str) -> list[str]:
        found = [peer for peer, member in self.members.items() if member.state in states]
        return sorted([*found, self.node.id] if self.state_of(self.node.id) in states else found)

    def dials(self) -> set[str]:
        """The addresses that this node tries to reach."""
        found = {member.address for member in self.members.values() if member.state != "Dead"}
        for beacon in self.heard.values():
            found.update(beacon.addresses)
        return found - {self.node.address}

    def hear(self, beacons: Iterable[Beacon]) -> None:
        self.heard = {beacon.node_id: beacon for beacon in beacons if self._accepts(beacon)}
        now = self.node.now
        for peer, beacon in self.heard.items():
            state = STATES.get(beacon.runtime, "Member")
            self.members[peer] = Member(beacon.address, state, now, beacon, True)
        for peer in [peer for peer in self.members if peer not in self.heard]:
            self._miss(peer, self.members[peer])

    def _accepts(self, beacon: Beacon) -> bool:
        node, peer = self.node, beacon.node_id
        if beacon.realm != node.realm or peer == node.id:
            return False
        if not node.switches.accepts_returning_id:
            if beacon.tokens.get(node.id, node.token) != node.token:
                self.is_refused = True
            if peer not in self.tokens:
                self.tokens = {**self.tokens, peer: beacon.token}
            if self.tokens[peer] != beacon.token and peer not in self.retired:
                self.retired = [*self.retired, peer]
                self.members[peer] = Member(beacon.address, "Dead", node.now)
        if peer in self.retired or node.id in beacon.retired:
            return False
        return not (beacon.origin and node.state.origin and beacon.origin != node.state.origin)

    def _miss(self, peer: str, member: Member) -> None:
        node = self.node
        if member.in_contact:
            member.in_contact, member.since = False, node.now - self.noticed_after
        if member.state in ("Member", "Departing") and node.is_due(member.since + NOTICE):
            member.state = "Suspect" if member.state == "Member" else "Dead"
        if member.state in ("Suspect", "Observed") and node.state.voters:
            dies = member.since + NOTICE + node.settings.split_timeout
            if member.state == "Observed":
                dies = max(dies, node.started + BOOT_GRACE)
            if node.is_due(dies):
                member.state, member.since = "Dead", node.now
        forgets = member.state == "Dead" and not node.switches.remembers_dead
        if forgets and node.is_due(member.since + FORGET):
            del self.members[peer]
