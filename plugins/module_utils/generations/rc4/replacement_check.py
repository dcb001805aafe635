# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""May a member be replaced now, and whose seat does its successor get? A pure function."""

from __future__ import annotations

from typing import NamedTuple

from ...basics.findings import Finding
from ...cluster.model import Replacement
from ...cluster.refusals import found
from .refusals import NO_REQUEST, never_ends, refusal, replacing
from .seats import KEPT_BOTH, WAITS_FOR_NODE, Seats

# Seconds. With less left of a reservation, the successor of a running member might come too late.
TIME_TO_JOIN = 60.0


class Turn(NamedTuple):
    """``old``: the voter to replace. ``is_final``: waiting does not end the ``refusals``.

    ``other``: the open record of another node, which must end first.
    """

    old: str = ""
    refusals: tuple[Finding, ...] = ()
    is_final: bool = False
    other: Replacement | None = None


def turn_of(seats: Seats, name: str, node_id: str, now: float) -> Turn:
    """``node_id``: of the successor, which does not run yet. ``now``: seconds since 1970."""
    look, record = seats.look, seats.open
    if not look.holds("majority"):
        return Turn(refusals=tuple(found(no_majority=look.why_not("majority"))))
    if seats.leaders.replacements is None:
        return _final(refusal("cannot_replace", NO_REQUEST))
    if node_id in seats.ids_in_views() or seats.record_of(node_id) not in (None, record):
        return _final(refusal("outdated_plan", "the id %s is spent" % node_id))
    if record and (record.new != node_id or record.phase not in WAITS_FOR_NODE):
        return _behind(seats, record)
    turn = _of_running(seats, name) if name in seats.seated else _of_seatless(seats, name)
    if record and turn.old:  # an earlier run has reserved it
        is_late = name in seats.seated and record.ends - now < TIME_TO_JOIN
        if is_late or record.old != turn.old:
            return _final(replacing(record))
    return turn


def _final(finding: Finding) -> Turn:
    return Turn(refusals=(finding,), is_final=True)


def _behind(seats: Seats, record: Replacement) -> Turn:
    if record.phase == KEPT_BOTH and not seats.can_settle(record):
        return _final(never_ends(record))
    return Turn(refusals=(replacing(record),), other=record)


def _of_running(seats: Seats, name: str) -> Turn:
    if seats.vacant:
        return Turn(refusals=(refusal("vacant_seat", ", ".join(seats.vacant)),))
    if not seats.look.survives({name}):
        return Turn(refusals=tuple(found(no_margin=True)))
    idle = seats.idle()
    return Turn(refusals=tuple(idle)) if idle else Turn(seats.seated[name])


def _of_seatless(seats: Seats, name: str) -> Turn:
    """The product gives away the seat that sorts last, so that one is asked for, whoever had it."""
    refusals = seats.still_running(name)
    if not (refusals or seats.dead):
        return _final(refusal("outdated_plan", "no seat is vacant for %s" % name))
    return Turn(refusals=tuple(refusals)) if refusals else Turn(seats.dead[0])
