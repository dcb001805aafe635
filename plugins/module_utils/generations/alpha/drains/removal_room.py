# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Makes room for all drains of a removal before its first step.

A safe unload can need a free member. At the last step there is none, so that step could only stop
its member with the instances on it.
"""

from __future__ import annotations

from collections.abc import Mapping
from functools import partial

from ....api.client import EndpointTrouble
from ....basics.errors import AetherError
from ....cluster.extra_instances import wanted_counts
from ....cluster.serving_capacity import Room
from ....operations.session import Session
from ..instances.route_guard import RouteGuard
from . import drain
from .room import RoomNotes, make_room

MOVES_WITHIN = 1800.0  # seconds; half of the time for which a change holds the lock
ADVICE = (
    "Lower the counts first with the playbook scale_slices, which may restart a member for it. To"
    " accept that members may stop without a drain, add -e aether_allow_lost_routes=true."
)


def make_room_for_removal(session: Session, room: Room) -> set[str]:
    """Reach the counts of the tightest step. Returns the leaving members that were drained for it.

    Such a member has lost its address, so the steps need another order (leaving.py).
    Raises AetherError if the room is required and cannot be made, after restoring the counts.
    """
    guard = RouteGuard(session, reserve=room.leaving, seconds=MOVES_WITHIN, predicts_unloads=True)
    before = {**session.last.layout.targets, **wanted_counts(guard.extras())}
    staying = sorted(set(session.last.ids).difference(room.leaving))
    afterwards = {a: min(room.wanted.get(a, count), len(staying)) for a, count in before.items()}
    counts = room.counts(session.last.layout.targets)
    # The end of a note puts its member on duty, which must not hit one that is drained on purpose.
    noted_for = min(session.last.layout.on_duty.intersection(staying), default=staying[0])
    notes = RoomNotes(guard, noted_for, len(staying))
    try:
        make_room(guard, counts, partial(notes.write, afterwards=afterwards))
        guard.align_blueprints()
    except (AetherError, EndpointTrouble) as error:
        reason = f"No room could be made for the drains. {error}"
        kind = error.kind if isinstance(error, AetherError) else "no_member_answers"
        # Drains often leave stale entries on the free members. Only the steps' restarts end that.
        is_stuck_half_way = kind == "routes_at_risk" and bool(guard.drained)
        if room.is_required and not is_stuck_half_way:
            outcome = _restore(session, notes, counts, before)
            advice = ADVICE if kind == "routes_at_risk" else "Run the playbook again."
            raise AetherError(
                kind, f"{reason} No member has stopped. {outcome} {advice}"
            ) from error
        session.say(f"{reason} Each step tries that again.")
    return guard.drained.intersection(room.leaving)


def _restore(
    session: Session, notes: RoomNotes, counts: Mapping[str, int], before: Mapping[str, int]
) -> str:
    """Bring back the counts of the cluster that keeps its size, and say how that went."""
    try:
        notes.write(counts, afterwards=before)
        drain.settle(session)
    except (AetherError, EndpointTrouble) as error:
        return f"The instance counts stay lowered until the next playbook: {error}"
    return "The instance counts are restored."
