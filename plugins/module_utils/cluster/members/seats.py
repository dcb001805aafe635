# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Who has a seat (docs/product.md 4), and who has one without ever becoming ready."""

from __future__ import annotations

from collections.abc import Iterator, Sized

from ..look import Look
from ..model import DRAINING, Processes
from ..quorum import majority
from .ids import name_of, number_of

STUCK_AFTER = 120.0  # seconds; less than a step waits, so that the next run need not wait again


class Seats:
    """``ids``: member -> the id that it answers with. ``seated``: those of them that are healthy
    voters. ``vacant``: the other voters. ``dead``: those of them that the leader does not hear.
    ``heard``: the members that it hears, also those that are silent for the controller.
    ``wanted``: the number of seats that the cluster is to have, 0 if unknown. ``count``: the
    number that it has. The release after rc4 drops a dead voter, whose seat still counts here.
    """

    def __init__(self, look: Look):
        self.look = look
        leader = look.view(look.leader or "")
        self.leaders = (leader and leader.processes) or Processes("")
        self.voters = self.leaders.voters
        self.ids = {view.id: view.processes.own for view in look.answering if view.processes}
        self.seated = {
            name: node_id
            for name, node_id in self.ids.items()
            if node_id in self.voters and node_id in self.leaders.live
            if look.members[name].healthy and look.members[name].state != DRAINING
        }
        self.vacant = sorted(set(self.voters) - set(self.seated.values()))
        self.dead = sorted(set(self.voters) - set(self.leaders.live))
        self.heard = set(map(self.name, self.leaders.live))
        self.wanted = self.leaders.wanted
        self.count = seats_for(self.voters)

    @property
    def dropped(self) -> set[str]:
        """The members that may have had the seat that no voter has."""
        return set(map(self.name, self.leaders.dead)) if self.count > len(self.voters) else set()

    def name(self, node_id: str) -> str:
        return name_of(node_id, self.look.ids)

    def ids_in_views(self) -> Iterator[str]:
        for known in filter(None, (view.processes for view in self.look.answering)):
            yield from (*known.known, *known.voters)


def seats_for(members: Sized) -> int:
    """Return the smallest odd number of seats for them."""
    return len(members) // 2 * 2 + 1


def stuck_members(look: Look) -> list[str]:
    """Name the members whose process has a seat, and is still not ready.

    A node never returns from ready to joining, so such a process has not served anything.
    """
    voting = [view for view in look.answering if view.id in view.core_nodes]
    return [view.id for view in voting if not view.ready and look.uptimes[view.id] > STUCK_AFTER]


def are_founders_stuck(look: Look) -> bool:
    """Tell whether a new cluster has never had a majority of ready members, and has had its time.

    It does not halt, because its nodes see each other. Only founders share the number of their ids.
    """
    processes = [(view, view.processes) for view in look.answering if view.processes]
    voters = {voter for _view, known in processes for voter in known.voters}
    if len(set(map(number_of, voters))) != 1:
        return False
    unready = [view for view, known in processes if known.own in voters and not view.ready]
    youngest = min(look.uptimes[view.id] for view, known in processes if known.voters)
    return len(unready) >= majority(len(voters)) and youngest > STUCK_AFTER
