# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""May a member stop now? This is the one gate before a drain or a stop. Pure functions."""

from __future__ import annotations

from collections.abc import Collection

from ...basics.findings import Finding
from ..data.copies import Copies
from .refusals import found, refusal
from .seats import Seats


def stop_refusals(
    seats: Seats, copies: Copies, name: str, demanded: Collection[str] = (), shrinks: bool = False
) -> list[Finding]:
    """Find why the member must not stop.

    ``demanded``: others that must have their seats. ``shrinks``: the stop closes the open seats.
    """
    look = seats.look
    if not (look.holds("majority") and seats.voters):
        return found(no_majority=look.why_not("majority") or "no leader answers")
    if not look.survives({name}):
        return found(no_margin=True)
    if seats.wanted > len(seats.voters) and not shrinks:
        return [refusal("open_seats", seats.wanted, len(seats.voters))]
    seatless = sorted(set(demanded) - set(seats.seated) - {name})
    if seatless:
        return [refusal("vacant_seat", ", ".join(seatless))]
    return copies.blocking_stop_of(name)


def is_retired_by_scale(seats: Seats, name: str, size: int) -> bool:
    """Tell whether a scale to this size takes the seat of this member, and of no other live one.

    Aether keeps the leader, and then the ready voters whose ids sort first.
    """
    leader = seats.leaders.own
    ranking = sorted(seats.seated.values(), key=lambda voter: (voter != leader, voter))
    return ranking[size:] == [seats.seated.get(name)]
