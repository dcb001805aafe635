# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Waits until no member can carry out a start or an unload once more (docs/product.md 5).

A repeated unload hits an instance that has started on that member since, and deletes the
subscription. A repeated start revives the entry of an instance that has gone, and calls go there.
Nothing shows whether one will be repeated, so every recent one counts. The members' own events tell
them, also those of an earlier task, a keeper or the autoscaler. A restart ends both the events and
the risk.
"""

from __future__ import annotations

import math
import time
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass

from ....basics.waiting import Polled, wait_until
from ....cluster.failures import STARTED
from ....cluster.look import Layout
from ....operations.session import Session
from ....operations.via_leader import ask_members
from ..dialect.api import v1
from .route_plan import Move
from .route_tables import names

# Both in seconds.
REPEATED_AFTER = 30  # a node sends an unacknowledged write again
REPEATED_WITHIN = 33.0  # with the rest of that start or unload, and events in whole seconds

Place = tuple[str, str]  # a member and an artifact


@dataclass(frozen=True)
class LastChange:
    """When a slice has last started or unloaded on a member."""

    member: str
    artifact: str
    second: int  # since the epoch, by the member's clock

    def seconds_at_risk(self, now: float) -> float:
        """Return for how long it may still be repeated. A clock that is ahead adds nothing."""
        age = max(0.0, now - self.second)
        return max(0.0, REPEATED_WITHIN - age)


class RepeatedWrites:
    """Waits at most once for each change, so a member's clock cannot hold a task up."""

    def __init__(self, session: Session):
        self._session = session
        self._outlasted: set[LastChange] = set()

    def outlast(self, moves: Iterable[Move], meanwhile: Callable[[], object]) -> bool:
        """Wait until these moves are safe, and tell whether that took time."""
        session = self._session
        changes = last_changes(session, moves) - self._outlasted
        self._outlasted |= changes
        now = time.time()
        recent = [change for change in changes if change.seconds_at_risk(now)]
        if not recent:
            return False
        seconds = max(change.seconds_at_risk(now) for change in recent)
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
    changes = set()
    for member, artifact in places:
        events, _is_complete = events_by_member.get(member, ((), False))
        start_or_unload = (STARTED, artifact, member)  # Aether reports both with this event
        seconds = [e.second for e in events if (e.kind, e.subject, e.node) == start_or_unload]
        if seconds:
            changes.add(LastChange(member, artifact, last_original(seconds)))
    return changes


def last_original(seconds: Sequence[int]) -> int:
    """Find the last event that is no repetition. Once one has come, its risk is over."""
    originals: list[int] = []
    for second in seconds:
        if all(abs(second - earlier - REPEATED_AFTER) > 1 for earlier in originals):
            originals.append(second)
    return originals[-1]
