# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""May a member end itself while no playbook runs? One at a time may. Pure functions.

A keeper first claims the turn, and only then asks the others. So of two that claim it at once, at
least one sees the other. The turn lasts until the member is back.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple

from ...basics.causes import in_words
from ..data.copies import Copies
from .judgement import is_given_up
from .seats import Seats
from .stop_check import stop_refusals
from .verdict import Verdict

# Seconds
FIRST_CURE_AFTER = 8.0  # a fault must last, because members learn of a change at different moments
SECOND_CURE_AFTER = 60.0
LATEST_CURE_AFTER = 3600.0


class Delay(NamedTuple):
    """``keeps_claim``: the other one gives way."""

    reason: str
    keeps_claim: bool = False


def cure_delay(cures: int) -> float:
    """Return for how long a fault must last, after so many cures that have not helped."""
    if not cures:
        return FIRST_CURE_AFTER
    return float(min(LATEST_CURE_AFTER, SECOND_CURE_AFTER * 2 ** min(cures - 1, 10)))


def obstacle_to_end(
    name: str, node_id: str, seats: Seats, copies: Copies, others: Mapping[str, Verdict]
) -> Delay | None:
    """Find why this process must not end now. ``others``: what their keepers have said."""
    claiming = sorted(member for member, verdict in others.items() if verdict.claims_turn)
    if claiming:
        return Delay(f"{claiming[0]} restarts first.", keeps_claim=name < claiming[0])
    unasked = sorted(seats.seated.keys() - others.keys() - {name})
    if unasked:
        return Delay(f"The keeper of {', '.join(unasked)} does not answer.")
    has_no_seat = bool(seats.voters) and node_id not in seats.voters
    if has_no_seat or is_given_up(name, seats.look, node_id):
        return None
    refusals = stop_refusals(seats, copies, name)
    return Delay(in_words(refusals)) if refusals else None
