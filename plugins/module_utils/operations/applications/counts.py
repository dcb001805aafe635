# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Module _aether_counts: brings the slices that run to the counts of aether_slice_instances."""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import ExitStack

from ...basics.causes import once_each
from ...basics.errors import Data, Options
from ...basics.options import options
from ...cluster.count_rule import VARIABLE, CountRule, describe_changes
from ...cluster.refusals import unsafe_to_write
from ...cluster.slice_plan import Policy, SlicePlan
from ..generation import Rollout
from ..session import Session, common_result
from ..via_leader import failing_with
from .count_plan import RULE_SPEC, CountPlan, count_members, plan_counts, rule_of
from .messages import refused
from .planning import layout_of, plan_scaling
from .rollback import carry_out_or_roll_back

ARGUMENT_SPEC = {**RULE_SPEC, **options(leaving=[])}
# As at the end of any change of members, an instance that the product withholds is only reported.
AFTER_CHANGE = Policy(allowed=frozenset(), accepts_minimum=True)


def run(params: Options, session: Session) -> Data:
    """Lower counts before members leave, or else raise them. Raises as aether_blueprint does."""
    rule = rule_of(params)
    look = session.look()
    leaving = params["leaving"]
    members = len(set(look.ids).difference(leaving))
    plan = plan_counts(session, rule, members)
    scaling = _Scaling(session, plan, AFTER_CHANGE)
    with failing_with(scaling.result):
        if not leaving:
            scaling.lower_where_easy(plan.to_lower(above=members), [])
            scaling.scale_together(plan.to_raise(len(look.layout.on_duty)))
        elif not unsafe_to_write(look):  # else the end of the change lowers them
            scaling.lower_where_easy(plan.to_lower(), leaving)
    # The plan has refused these, unless the cluster was down then.
    return {**scaling.result(), "warnings": [refusal.sentence for refusal in plan.ruled.refusals]}


def apply_exactly(
    session: Session, rule: CountRule, policy: Policy, rolls_back: bool = False
) -> Data:
    """Lower and raise the counts of the last look. Every refusal comes before the first write."""
    room = len(layout_of(session).on_duty)
    plan = plan_counts(session, rule, count_members(session.last))
    if plan.ruled.refusals:
        raise refused(plan.ruled.refusals)
    scaling = _Scaling(session, plan, policy, rolls_back)
    scaling.remarks += plan.ruled.notes
    if any(count > room for count in plan.ruled.counts.values()):
        scaling.remarks.append(f"Only {room} members are on duty, which run one instance each.")
    # What an interrupted run has not unloaded yet is noted as extra instances.
    targets = session.last.layout.targets
    lower_counts = {a: count for a, count in plan.ruled.counts.items() if count < targets[a]}
    higher_counts = {a: count for a, count in plan.to_raise(room).items() if a not in lower_counts}
    with failing_with(scaling.result):
        scaling.planned({**lower_counts, **higher_counts})
        # In turns: a slice that stayed on every member would block the drains that others need.
        scaling.lower_where_easy(lower_counts, [])
        for artifact, count in lower_counts.items():
            scaling.scale_together({artifact: count})
        scaling.scale_together(higher_counts)
    return {**scaling.result(), "warnings": list(plan.ruled.warnings)}


class _Scaling:
    """Changes the counts of several slices, and reports them as one change."""

    def __init__(self, session: Session, plan: CountPlan, policy: Policy, rolls_back: bool = False):
        self.remarks: list[str] = []
        self._session = session
        self._policy = policy
        self._rolls_back = rolls_back
        self._before = {a: session.last.layout.targets[a] for a in plan.ruled.counts}
        self._requested: dict[str, int] = {}
        self._rollouts: list[Rollout] = []

    def planned(self, counts: Mapping[str, int]) -> list[SlicePlan]:
        """Plan each slice. Raises AetherError (``refused``)."""
        plans = [plan_scaling(self._session, a, count, self._policy) for a, count in counts.items()]
        refusals = dict.fromkeys(refusal for plan in plans for refusal in plan.refusals)
        if refusals:
            raise refused(list(refusals))
        return plans

    def lower_where_easy(self, counts: Mapping[str, int], leaving: list[str]) -> None:
        self._requested.update(counts)
        if counts and not self._session.check_mode:
            self._session.say(f"Scaling down: {describe_changes(self._before, counts)}.")
            self._session.slices.lower_where_easy(counts, leaving)

    def scale_together(self, counts: Mapping[str, int]) -> None:
        """Judge the routes after the last slice: each start may make a drain unnecessary."""
        self._requested.update(counts)
        with ExitStack() as guards:
            for plan in self.planned(counts):
                rollout = self._session.slices.rollout(plan)
                self._rollouts.append(rollout)
                guards.enter_context(rollout.guarding_routes())
                carry_out_or_roll_back(self._session, rollout, plan, always=self._rolls_back)

    def result(self) -> Data:
        session = self._session
        shown = self._requested if session.check_mode else session.last.layout.targets
        after = {artifact: shown.get(artifact, count) for artifact, count in self._before.items()}
        changed = {a: count for a, count in after.items() if count != self._before[a]}
        verdict = f"{VARIABLE} changes no count."
        if changed:
            verb = "Would scale" if session.check_mode else "Scaled"
            verdict = f"{verb}: {describe_changes(self._before, changed)}."
        of_rollouts = [remark for rollout in self._rollouts for remark in rollout.outcome.remarks]
        remarks = once_each([*self.remarks, *of_rollouts])
        is_stuck = self._rollouts and any(after[a] > count for a, count in self._requested.items())
        return common_result(
            session,
            session.last,
            changed=bool(changed or session.actions),
            msg="\n".join([verdict, *remarks]),
            remarks=remarks,
            diff={"before": self._before, "after": after},
            restart=self._rollouts[-1].member_to_restart() if is_stuck else "",
        )
