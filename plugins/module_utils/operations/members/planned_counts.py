# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What aether_slice_instances adds to a change of members."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from ...basics.errors import AetherError
from ...cluster.count_rule import CountRule, RuledCounts, describe_changes
from ...cluster.look import Look
from ...cluster.plan import Step, Want
from ..applications.count_plan import CountPlan, plan_counts
from ..session import Session


@dataclass(frozen=True)
class PlannedCounts:
    ruled: RuledCounts
    first: Mapping[str, int]  # set before the first step
    last: Mapping[str, int]  # set when no drain needs the room any more
    lines: Sequence[str]  # for the plan's summary

    def during_steps(self, look: Look) -> Look:
        """Return the look with the counts that the steps begin with, and have to keep."""
        if not self.first:
            return look
        views = []
        for view in look.views:
            targets = {a: self.first.get(a, count) for a, count in view.targets.items()}
            views.append(replace(view, targets=targets))
        return replace(look, views=tuple(views))


def planned_counts(
    session: Session, rule: CountRule, want: Want, steps: Sequence[Step]
) -> PlannedCounts:
    """Predict what _aether_counts does before and after these steps."""
    look = session.last
    staying = set(look.ids).difference(want.remove)
    try:
        plan = plan_counts(session, rule, len(staying))
    except AetherError as error:  # a cluster that needs a repair may not show its blueprints
        note = f"The instance counts are only known at the end: {error.message}"
        plan = CountPlan(RuledCounts(notes=[note]))
    first = plan.to_lower() if want.remove and steps else {}
    on_duty = staying & look.layout.on_duty.union(step.node for step in steps)
    last = plan.to_raise(len(on_duty))
    if not first:
        last.update(plan.to_lower(above=len(staying)))
    lines = [
        f"Instances {when}: {describe_changes(plan.running, counts)}."
        for when, counts in (("before the first step", first), ("at the end", last))
        if counts
    ]
    return PlannedCounts(plan.ruled, first, last, [*lines, *plan.ruled.notes])
