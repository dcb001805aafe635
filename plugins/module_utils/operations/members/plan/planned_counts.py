# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plans the instance counts of a change of members: the wanted ones, and the room for drains."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace

from ....basics.errors import AetherError
from ....cluster.applications.count_rule import CountRule, RuledCounts, describe_changes
from ....cluster.look import Look
from ....cluster.members.host import Host
from ....cluster.members.plan import Step, Want
from ....cluster.members.serving_capacity import Room, tightest_count, with_raised_counts
from ....cluster.report import short, some
from ...applications.count_plan import CountPlan, plan_counts
from ...session import Session

SETTING_COUNTS = ("start", "add", "remove", "replace")  # other changes leave them as they are


@dataclass(frozen=True)
class PlannedCounts:
    ruled: RuledCounts
    first: Mapping[str, int]  # set before the first step
    last: Mapping[str, int]  # set when no drain needs the room any more
    running: Mapping[str, int]
    most_instances: int = 0  # as in Step
    fitted: Mapping[str, int] = field(default_factory=dict)  # to the members that a removal leaves

    def with_room(
        self, look: Look, want: Want, steps: Sequence[Step], hosts: Sequence[Host]
    ) -> PlannedCounts:
        """Let a graceful removal begin with the counts of its tightest step.

        With aether_drain: always, each drain restores the counts of the one before it.
        """
        drained = {step.node for step in steps if step.drain and step.numbers}
        are_graceful = [
            host.graceful and not host.must_drain for host in hosts if host.id in drained
        ]
        if not (want.remove and are_graceful and all(are_graceful)):
            return self
        room = Room(tightest_count(steps), self.first)
        running = {**look.layout.targets, **self.running}
        first = room.counts(running)
        staying = len(set(look.ids).difference(want.remove))
        restored = {a: min(self.first.get(a, running[a]), staying) for a in first}
        last = {a: count for a, count in restored.items() if count > first[a]}
        return PlannedCounts(self.ruled, first, {**last, **self.last}, running, room.most_instances)

    def in_steps(self, steps: Sequence[Step], want: Want) -> tuple[Step, ...]:
        """Tell the steps of a removal their room, and those of a growth which counts rise."""
        steps = [replace(step, most_instances=self.most_instances) for step in steps]
        rises_early = want.change == "add" and want.drains and all(s.numbers for s in steps)
        return with_raised_counts(steps, self.running, self.last) if rises_early else tuple(steps)

    def lines(self, steps: Sequence[Step]) -> list[str]:
        """Say when the counts change, for the plan's summary."""
        moments = [
            ("before the first step", self.first),
            *((f"in step {step.number}", step.raised_counts) for step in steps),
            ("at the end", self.last),
        ]
        counts = dict(self.running)
        lines = []
        for when, wanted in moments:
            if changed := {a: count for a, count in wanted.items() if count != counts[a]}:
                lines.append(f"Instances {when}: {describe_changes(counts, changed)}.")
                counts.update(changed)
        return [*lines, *self.ruled.notes]

    def during_steps(self, look: Look) -> Look:
        """Return the look with the counts that the steps have to keep, or to restore."""
        counts = self.first or self.fitted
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
    """Predict what _aether_counts does before and after these steps."""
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
    # Aether 1.0.0-rc4 would unload from members that stay, so there the counts fall at the end.
    falls_at_end = any(step.seats for step in steps)
    first = {} if falls_at_end else lowered
    on_duty = staying & look.layout.on_duty.union(step.node for step in steps)
    last = plan.to_raise(len(on_duty))
    if not first:
        last.update(lowered or plan.to_lower(above=len(staying)))
    ruled = _only_warning(plan.ruled) if want.change == "replace" or want.recover else plan.ruled
    if unheld := {a: count for a, count in plan.own.items() if count == plan.running[a]}:
        last.update(unheld)
        names = some(sorted(map(short, unheld)))
        note = f"At the end, the count of {names} becomes the minimum for Aether's autoscaler."
        ruled = replace(ruled, notes=[*ruled.notes, note])
    return PlannedCounts(ruled, first, last, plan.running, fitted=lowered)


def _only_warning(ruled: RuledCounts) -> RuledCounts:
    """Turn refusals into warnings: an impossible count must not keep a dead member in place."""
    sentences = [refusal.sentence for refusal in ruled.refusals]
    return replace(ruled, refusals=(), warnings=[*ruled.warnings, *sentences])
