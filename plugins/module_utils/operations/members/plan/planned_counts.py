# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plans the instance counts of a change of members.

They all change after the last step: Aether would unload from members that stay.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from ....basics.errors import AetherError
from ....cluster.applications.count_rule import CountRule, RuledCounts, describe_changes
from ....cluster.look import Look
from ....cluster.members.plan import Step, Want
from ...applications.count_plan import CountPlan, plan_counts
from ...session import Session

SETTING_COUNTS = ("start", "add", "remove", "replace")  # other changes leave them as they are


@dataclass(frozen=True)
class PlannedCounts:
    ruled: RuledCounts
    running: Mapping[str, int]
    last: Mapping[str, int]  # set after the last step
    fitted: Mapping[str, int]  # those of them that fall to the members that a removal leaves

    def lines(self) -> list[str]:
        """Say which counts change, for the plan's summary."""
        if not self.last:
            return list(self.ruled.notes)
        line = f"Instances at the end: {describe_changes(self.running, self.last)}."
        return [line, *self.ruled.notes]

    def with_fitted(self, look: Look) -> Look:
        """Return the look with the counts that the remaining members have to run."""
        counts = self.fitted
        if not counts:
            return look
        views = []
        for view in look.views:
            targets = {a: counts.get(a, count) for a, count in view.targets.items()}
            minimums = {a: min(n, counts.get(a, n)) for a, n in view.minimums.items()}
            views.append(replace(view, targets=targets, minimums=minimums))
        return replace(look, views=tuple(views))


def planned_counts(
    session: Session, rule: CountRule, want: Want, steps: Sequence[Step]
) -> PlannedCounts:
    """Predict what _aether_counts does after these steps."""
    look = session.last
    staying = set(look.ids).difference(want.remove)
    sets_counts = rule or want.differing or want.change in SETTING_COUNTS
    plan = CountPlan()
    try:
        if sets_counts:
            plan = plan_counts(session, rule, len(staying), shrinks=bool(want.remove))
    except AetherError as error:  # a cluster that needs a repair may not show its blueprints
        note = f"The instance counts are only known at the end: {error.message}"
        plan = CountPlan(RuledCounts(notes=[note] if rule else []))
    lowered = plan.to_lower() if want.remove and steps else {}
    on_duty = staying & look.layout.on_duty.union(step.node for step in steps)
    last = plan.to_raise(len(on_duty))
    last.update(lowered or plan.to_lower(above=len(staying)))
    ruled = _only_warning(plan.ruled) if want.change == "replace" or want.recover else plan.ruled
    return PlannedCounts(ruled, plan.running, last, fitted=lowered)


def _only_warning(ruled: RuledCounts) -> RuledCounts:
    """Turn refusals into warnings: an impossible count must not keep a dead member in place."""
    sentences = [refusal.sentence for refusal in ruled.refusals]
    return replace(ruled, refusals=(), warnings=[*ruled.warnings, *sentences])
