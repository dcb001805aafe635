# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Waits until no member can carry out a start or an unload once more (docs/product.md 5).

A repeated unload hits an instance that has started on that member since, and deletes the
subscription. A repeated start revives the entry of an instance that has gone, and calls go there.
Nothing shows whether one will be repeated, so every recent one counts, also a repetition. The
members' own events tell them, also those of an earlier task, a keeper or the autoscaler. A restart
ends both the events and the risk.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Collection, Iterable
from dataclasses import dataclass, field

from ....basics.waiting import Polled, wait_until
from ....cluster.failures import STARTED
from ....cluster.look import Layout
from ....operations.session import Session
from ....operations.via_leader import ask_members
from ..dialect.api import v1
from ..dialect.clock import read_clock
from .route_plan import Move
from .route_tables import names

# Seconds. A node sends an unacknowledged write again after 30. The rest is for the remainder of
# that start or unload, and for clocks in whole seconds.
REPEATED_WITHIN = 33.0
MOST_WAITS = 2  # for one move, because an entry can flap without end

Place = tuple[str, str]  # a member and an artifact


@dataclass(frozen=True)
class LastChange:
    """When a slice has last started or unloaded on a member. Both times are by its own clock."""

    member: str
    artifact: str
    second: int
    age: int = field(default=0, compare=False)

    @property
    def seconds_at_risk(self) -> float:
        """For how long it may still be repeated. A clock that was set back adds nothing."""
        return max(0.0, REPEATED_WITHIN - max(0, self.age))


class RepeatedWrites:
    """Waits at most once for each change, so a member's clock cannot hold a task up."""

    def __init__(self, session: Session):
        self._session = session
        self._outlasted: set[LastChange] = set()

    def outlast(self, moves: Collection[Move], meanwhile: Callable[[], object]) -> bool:
        """Wait until these moves are safe, and tell whether that took time.

        A repetition that comes meanwhile can be repeated itself, so it gets a second wait.
        """
        waits = 0
        while waits < MOST_WAITS and self._wait_once(moves, meanwhile):
            waits += 1
        return waits > 0

    def _wait_once(self, moves: Collection[Move], meanwhile: Callable[[], object]) -> bool:
        session = self._session
        changes = last_changes(session, moves) - self._outlasted
        self._outlasted |= changes
        recent = [change for change in changes if change.seconds_at_risk]
        if not recent:
            return False
        seconds = max(change.seconds_at_risk for change in recent)
        session.say(
            f"Waiting {math.ceil(seconds)} s, because Aether may still repeat the last start or"
            f" unload of {names({change.artifact for change in recent})}."
        )

        def poll() -> Polled:
            session.observe()
            meanwhile()
            return False, ""

        wait_until(poll, seconds)  # session.wait would cut off the requests of the last poll
        return True


def places_of(move: Move, layout: Layout) -> set[Place]:
    """Find where the move may start or unload an instance. The leader chooses among these."""
    if move.kind == "unload":
        return {(member, move.subject) for member in layout.hosts.get(move.subject, ())}
    if move.kind == "add":
        free = layout.on_duty.difference(layout.hosts.get(move.subject, ()))
        return {(member, move.subject) for member in free}
    places = set()
    for artifact in layout.on(move.subject):
        places.add((move.subject, artifact))
        places.update(places_of(Move("add", artifact), layout))
    return places


def last_changes(session: Session, moves: Iterable[Move]) -> set[LastChange]:
    """Read the last change of each place that these moves may change again.

    A member that does not answer adds none. The checks of quorum and routes judge its silence.
    """
    layout = session.last.layout
    places = {place for move in moves for place in places_of(move, layout)}
    if not (places and session.dialect.TOPOLOGY):
        return set()
    members = sorted({member for member, _artifact in places}.intersection(session.last.ids))
    events_by_member, _silent = ask_members(session, members, v1.steps)
    clocks, _silent = ask_members(session, members, read_clock)
    changes = set()
    for member, artifact in places:
        events, _is_complete = events_by_member.get(member, ((), False))
        start_or_unload = (STARTED, artifact, member)  # Aether reports both with this event
        seconds = [e.second for e in events if (e.kind, e.subject, e.node) == start_or_unload]
        if seconds:
            age = clocks.get(member, seconds[-1]) - seconds[-1]
            changes.add(LastChange(member, artifact, seconds[-1], age))
    return changes
