# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds and undoes what the autoscaler has changed (docs/product.md 6)."""

from __future__ import annotations

from ....basics.causes import shared_sentences
from ....cluster.placement import Numbers, autoscaled, wanted_numbers
from ....operations.best_effort import best_effort
from ....operations.session import Session
from .applying import apply_again
from .missing_instances import downgraded
from .owner import owner_of


def undo_autoscaling(session: Session, before: Numbers, room: int) -> list[str]:
    """Restore the versions and numbers of instances in ``before``. ``room``: how many members stay.

    Returns sentences about the slices that have others. Raises AetherError.
    """
    text = "was autoscaled from %d to %d instances."
    wrong = autoscaled(before, session.last, room)
    reasons = shared_sentences({a: text % (before[a][0], count) for a, count in wrong.items()})
    lower_counts = {a: before[a][0] for a, count in wrong.items() if count > before[a][0]}
    if lower_counts:
        owner = owner_of(session)
        with best_effort(session, "lower the autoscaled counts step by step"):
            owner.lower(lower_counts)
        # After a failure the blueprint unloads the rest, and a repair follows.
        with best_effort(session, "lower the autoscaled counts at once"):
            owner.lower_at_once(lower_counts)
    now = wanted_numbers(session.last)
    if not set(before) <= set(now):
        reasons.update(downgraded(session))
    return apply_again(session, {**now, **{a: before[a] for a in reasons if a in before}}, reasons)
