# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Orders the steps by which a running cluster changes. A pure function of one look.

1. Members without a seat join: each dead seat alone, and new seats by two.
2. Members restart, first those with a faulty copy, and the leader last.
3. Members leave by two, the leader first. The second stop takes both seats away.

Aether gives a joiner any dead seat, so the steps go by the number of seats, not by their names.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from .plan import Step
from .seats import seats_for
from .situation import Situation

STOPS_AND_SHRINKS = (
    "{name} stops, and the cluster shrinks to {seats} seats at once. In between, it may not survive"
    " another loss."
)


def growth_steps(joiners: Sequence[str], seated: Sequence[str], seats: int) -> list[Step]:
    """Return the starts of these nodes, beside the ``seated`` ones in a cluster of ``seats``."""
    steps: list[Step] = []
    peers = list(seated)
    for name in joiners:
        peers.append(name)
        opens_seats = len(peers) > seats
        if opens_seats:
            seats += 2
        is_pair = opens_seats or bool(steps and steps[-1].awaits_partner)
        how = "takes one of two new seats" if is_pair else "takes the seat of a dead process"
        reason = f"{name} starts, and {how}."
        steps.append(
            Step(name, "join", tuple(peers), reason, seats=seats, awaits_partner=opens_seats)
        )
    return steps


class LiveChange:
    """``joiners``, ``restarts``: members that stay, and have no seat, or are to restart."""

    def __init__(self, cluster: Situation, joiners: Sequence[str], restarts: Sequence[str]):
        self.seats = cluster.seats
        self.want = cluster.want
        self.observed = cluster.observed
        self.joiners = joiners
        self.restarts = restarts
        self.seated = [name for name in self.seats.seated if name not in joiners]

    def steps(self) -> list[Step]:
        joins = self._joins()
        members = [*self.seated, *self.joiners]
        size = joins[-1].seats if joins else self.seats.count
        if self.want.remove:
            return [*joins, *self._stops(members, size)]
        resizes = [] if joins or self.seats.wanted in (0, size) else [self._resize(members, size)]
        return [*joins, *resizes, *self._restarts(members, size)]

    def _joins(self) -> list[Step]:
        size = self.seats.count
        members = len(self.seated) + len(self.joiners)
        if not size < self.seats.wanted <= members:
            return growth_steps(self.joiners, self.seated, size)
        # An interrupted growth: Aether changes its voters only once all of these run.
        size = self.seats.wanted
        together = self.joiners[: size - len(self.seated)]
        steps = [
            Step(
                name,
                "join",
                (*self.seated, *together[:number]),
                f"{name} starts, and takes one of the open seats.",
                seats=size,
                awaits_partner=number < len(together),
            )
            for number, name in enumerate(together, 1)
        ]
        return steps + growth_steps(self.joiners[len(together) :], [*self.seated, *together], size)

    def _restarts(self, members: Sequence[str], size: int) -> Iterator[Step]:
        leader = self.seats.look.leader
        damaged = self.observed.damaged
        for name in sorted(self.restarts, key=lambda name: (name not in damaged, name == leader)):
            if name in damaged:
                reason = f"{name} restarts, because it has a faulty copy of a partition."
            else:
                reason = f"{name} restarts{' last, because it leads' if name == leader else ''}."
            yield Step(name, "restart", tuple(members), reason, seats=size)

    def _stops(self, members: Sequence[str], size: int) -> Iterator[Step]:
        want = self.want
        for name in want.remove:
            if name not in (*members, *self.observed.disabled, *want.gone):
                yield Step(name, "stop", (), f"{name} has left: its service is disabled.")
        if seats_for(members) != (size if self.joiners else self.seats.wanted or size):
            yield self._resize(members, seats_for(members))
        # A scale retires the ids that sort last, and so may save the last stop of a pair.
        leaving = [name for name in want.remove if name in members]
        leaving.sort(key=lambda name: (name != self.seats.look.leader, self.seats.seated[name]))
        for name in leaving:
            members = [member for member in members if member != name]
            seats = seats_for(members)
            reason = f"{name} stops."
            if seats == len(members):
                reason = STOPS_AND_SHRINKS.format(name=name, seats=seats)
            yield Step(name, "stop", tuple(members), reason, seats=seats)

    def _resize(self, members: Sequence[str], size: int) -> Step:
        name = next(name for name in members if name not in self.want.remove)
        reason = f"The cluster changes to {size} seats. {name} asks for that, and keeps running."
        return Step(name, "join", tuple(members), reason, seats=size, only_resizes=True)
