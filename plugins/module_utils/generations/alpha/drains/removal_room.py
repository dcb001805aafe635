# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Makes room for all drains of a removal before its first step.

A safe unload can need a free member. At the last step there is none, so that step could only stop
its member with the instances on it.

The unloads make the route tables forget members. A step moves the instances of such a member when
it needs them, but it may not drain most of those that leave (leaving.py). It would have to start an
extra instance, and the next step would lower that count again. So those members are drained here.

Without the room, the removal continues, as its plan has announced (undrained_stops.py).
"""

from __future__ import annotations

from functools import partial

from ....api.client import EndpointTrouble
from ....basics.errors import AetherError
from ....cluster.extra_instances import wanted_counts
from ....cluster.serving_capacity import Room
from ....operations.best_effort import best_effort
from ....operations.session import Session
from ..instances.owner import Leeway, owner_of
from ..order.leaving import dialled_by
from .room import make_room

MOVES_WITHIN = 1800.0  # seconds; half of the time for which a change holds the lock


def make_room_for_removal(session: Session, room: Room) -> set[str]:
    """Reach the counts of the tightest step. Returns the leaving members that were drained for it.

    Such a member has lost its address, so the steps need another order (leaving.py).
    """
    owner = owner_of(session)
    leeway = Leeway(reserve=room.leaving, predicts_unloads=True, seconds=MOVES_WITHIN)
    before = {**session.last.layout.targets, **wanted_counts(owner.extras())}
    staying = sorted(set(session.last.ids).difference(room.leaving))
    afterwards = {a: min(room.wanted.get(a, count), len(staying)) for a, count in before.items()}
    counts = room.counts(session.last.layout.targets)
    # The end of a note puts its member on duty, which must not hit one that is drained on purpose.
    noted_for = min(session.last.layout.on_duty.intersection(staying), default=staying[0])
    note = partial(owner.debts.note, noted_for, afterwards=afterwards)
    try:
        make_room(owner, counts, note, leeway)
        if room.is_untouched:  # all members run, so the new plan can afford another restart
            with best_effort(session, "announce the instances of the members that leave"):
                owner.announce_instances_on(dialled_by(staying, room.leaving), MOVES_WITHIN)
    except (AetherError, EndpointTrouble) as error:
        session.say(f"No room could be made for the drains. {error} Each step tries that again.")
    return owner.drained.intersection(room.leaving)
