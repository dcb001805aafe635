# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Module _aether_counts: brings the slices that run to their counts, and holds these."""

from __future__ import annotations

import time
from collections.abc import Iterable, Mapping
from dataclasses import replace

from ...basics.errors import AetherError, Data, Options
from ...basics.options import options
from ...basics.waiting import SOON, Polled
from ...cluster.applications.count_rule import CountRule, describe_changes
from ...cluster.applications.placement import NEXT_SLICE_AFTER
from ...cluster.applications.slice_plan import Policy, SlicePlan, running_on
from ...cluster.report import short
from ..routes import checking_routes
from ..session import Session, common_result
from ..via_leader import failing_with, write_through
from .count_plan import RULE_SPEC, CountPlan, count_members, plan_counts, rule_of
from .executor import Executor
from .held_counts import hold_counts
from .messages import refused
from .planning import layout_of, plan_scaling
from .rollback import carry_out_or_roll_back
from .slices import scale_slice

ARGUMENT_SPEC = {**RULE_SPEC, **options(command="ansible-playbook", has_shrunk=False)}
# As at the end of any change of members, an instance that the product withholds is only reported.
AFTER_CHANGE = Policy(allowed=frozenset(), accepts_minimum=True)
WAIT = "Aether usually replaces a stuck instance by itself within six minutes. Wait for that."
RUN_SITE = "Then run the playbook site, which starts what is still missing:"
SHOWN_WITHIN = 3.0  # seconds until the members show a lower count
NO_CHANGE = "No instance count has to change."


def run(params: Options, session: Session) -> Data:
    """Set the counts at the end of a change of members. Raises as aether_blueprint does."""
    rule = rule_of(params)
    look = session.look()
    members = len(look.ids)
    plan = plan_counts(session, rule, members, shrinks=params["has_shrunk"])
    scaling = _Scaling(session, plan, AFTER_CHANGE)
    scaling.advice = f"{WAIT} {RUN_SITE}\n{params['command']} pragmatica.aether.site"
    with failing_with(scaling.result):
        scaling.request_lower(plan.to_lower(above=0 if params["has_shrunk"] else members))
        scaling.raise_each(plan.to_raise(len(look.layout.on_duty)))
        # A count that was only fitted to fewer members stays the autoscaler's.
        scaling.hold(plan.ruled.counts)
        scaling.require_all()
    # The plan has refused these, unless the cluster was down then.
    impossible = [refusal.sentence for refusal in plan.ruled.refusals]
    return {**scaling.result(), "warnings": [*impossible, *scaling.warnings]}


def apply_exactly(session: Session, rule: CountRule, policy: Policy, rolls_back: bool) -> Data:
    """Lower and raise the counts of the last look. Every refusal comes before the first write."""
    room = len(layout_of(session).on_duty)
    plan = plan_counts(session, rule, count_members(session.last))
    if plan.ruled.refusals:
        raise refused(plan.ruled.refusals)
    scaling = _Scaling(session, plan, policy, rolls_back)
    scaling.remarks += plan.ruled.notes
    if any(count > room for count in plan.ruled.counts.values()):
        scaling.remarks.append(f"Only {room} members are on duty, which run one instance each.")
    lower_counts = plan.to_lower()
    higher_counts = plan.to_raise(room)
    with failing_with(scaling.result):
        _plan_each(session, {**lower_counts, **higher_counts}, policy)
        scaling.request_lower(lower_counts)
        for artifact, count in lower_counts.items():
            scaling.lower(artifact, count)
        scaling.raise_each(higher_counts)
        scaling.hold(plan.counts)
        scaling.require_all()
    return {**scaling.result(), "warnings": [*plan.ruled.warnings, *scaling.warnings]}


def _plan_each(session: Session, counts: Mapping[str, int], policy: Policy) -> list[SlicePlan]:
    """Plan each slice. Raises AetherError (``refused``)."""
    plans = [plan_scaling(session, artifact, count, policy) for artifact, count in counts.items()]
    refusals = dict.fromkeys(refusal for plan in plans for refusal in plan.refusals)
    if refusals:
        raise refused(list(refusals))
    return plans


class _Scaling:
    """Changes the counts of several slices, and reports them as one change.

    A slice that does not reach its count holds back no other. ``advice``: for one that is stuck.
    """

    def __init__(self, session: Session, plan: CountPlan, policy: Policy, rolls_back: bool = False):
        self.remarks: list[str] = []
        self.warnings: list[str] = []
        self.advice = f"{WAIT} Then run the same command again."
        self._session = session
        self._policy = policy
        self._rolls_back = rolls_back
        self._before = {a: session.last.layout.targets[a] for a in plan.counts}
        self._requested: dict[str, int] = {}
        self._executors: list[Executor] = []
        self._failures: dict[str, AetherError] = {}

    def request_lower(self, counts: Mapping[str, int]) -> None:
        """Send lower counts, and wait for no instance."""
        session = self._session
        self._requested.update(counts)
        if not counts or session.check_mode:
            return
        session.say("Scaling down.")
        _plan_each(session, counts, Policy())
        for artifact, count in counts.items():
            why = f"scale {artifact} to {count} instances"
            write_through(session, session.dialect.scale(artifact, count), why, lambda: False)

        def is_shown() -> Polled:
            shown = session.observe().layout.targets
            are_lower = all(shown.get(a, 0) <= count for a, count in counts.items())
            return are_lower, "Waiting for the members to show the lower counts."

        # The autoscaler may raise a count again at once, so the end of this wait is no error.
        session.wait(is_shown, SHOWN_WITHIN, longest_pause=SOON)

    def lower(self, artifact: str, count: int) -> None:
        """Wait until a slice runs its lower count. Raises AetherError if routes are lost."""
        self._requested[artifact] = count
        (plan,) = _plan_each(self._session, {artifact: count}, self._policy)
        with checking_routes(self._session):
            self._carry_out(plan)

    def raise_each(self, counts: Mapping[str, int]) -> None:
        """Raise one count at a time, and check the routes after the last one."""
        if not counts:
            return
        self._requested.update(counts)
        deadline = time.monotonic() + self._policy.timeout
        # A rollback needs the verdict at once, and so the whole timeout.
        waits_later = len(counts) > 1 and not self._rolls_back
        patience = min(self._policy.timeout, NEXT_SLICE_AFTER) if waits_later else None
        plans = _plan_each(self._session, counts, self._policy)
        with checking_routes(self._session):
            for plan in plans:
                policy = replace(plan.policy, timeout=patience or plan.policy.timeout)
                self._carry_out(replace(plan, policy=policy))
            for artifact in self._slow_slices(counts) if waits_later else ():
                self._wait_for(artifact, max(deadline - time.monotonic(), NEXT_SLICE_AFTER))

    def hold(self, counts: Mapping[str, int]) -> None:
        """Keep the autoscaler from the counts, unless a failure could cost a new blueprint."""
        if counts and not self._failures:
            remarks, self.warnings = hold_counts(self._session, counts)
            self.remarks += remarks

    def require_all(self) -> None:
        """Raise AetherError with what was achieved, if a slice has failed."""
        if self._failures:
            first = next(iter(self._failures.values()))
            raise AetherError(first.kind, self.result()["msg"], **first.data)

    def _carry_out(self, plan: SlicePlan) -> None:
        executor = Executor(self._session, plan)
        self._executors.append(executor)
        try:
            carry_out_or_roll_back(executor, always=self._rolls_back)
        except AetherError as error:
            self._note_failure(plan.artifact, error)

    def _note_failure(self, artifact: str, error: AetherError) -> None:
        """Note an error. A count that has only drifted does not fail a change of members."""
        may_drift = self._policy is AFTER_CHANGE
        if may_drift and error.kind == "overruled" and error.data.get("shown"):
            self._failures.pop(artifact, None)
            self.remarks.append(error.message)
        else:
            self._failures[artifact] = error

    def _slow_slices(self, artifacts: Iterable[str]) -> list[str]:
        failed = [artifact for artifact in artifacts if artifact in self._failures]
        return [artifact for artifact in failed if self._failures[artifact].kind == "not_settled"]

    def _wait_for(self, artifact: str, seconds: float) -> None:
        policy = replace(self._policy, timeout=min(seconds, self._policy.timeout))
        try:
            scale_slice(self._session, artifact, self._requested[artifact], policy)
        except AetherError as error:
            self._note_failure(artifact, error)
        else:
            del self._failures[artifact]

    def _shortfalls(self) -> dict[str, str]:
        """Say for each slice that has not reached its count what it lacks."""
        sentences = {}
        for artifact, error in self._failures.items():
            running = len(running_on(self._session.last, artifact))
            wanted = self._requested[artifact]
            sentences[artifact] = (
                f"{short(artifact)} runs {running} instances, and should run {wanted}."
                f" {error.message}"
            )
        return sentences

    def result(self) -> Data:
        session = self._session
        shown = self._requested if session.check_mode else session.last.layout.targets
        after = {artifact: shown.get(artifact, count) for artifact, count in self._before.items()}
        changed = {a: count for a, count in after.items() if count != self._before[a]}
        shortfalls = self._shortfalls()
        reached = {a: count for a, count in changed.items() if a not in shortfalls}
        verdict = "No slice has reached its count." if shortfalls else ""
        if reached:
            verb = "Would scale" if session.check_mode else "Scaled"
            verdict = f"{verb}: {describe_changes(self._before, reached)}."
        of_slices = [remark for executor in self._executors for remark in executor.outcome.remarks]
        remarks = list(dict.fromkeys([*self.remarks, *of_slices]))
        remarks += shortfalls.values()
        if self._slow_slices(shortfalls):  # any other error has its own advice
            remarks.append(self.advice)
        return common_result(
            session,
            session.last,
            changed=bool(changed or session.actions),
            msg="\n".join([verdict or NO_CHANGE, *remarks]),
            verdict=verdict,
            remarks=remarks,
            diff={"before": self._before, "after": after},
        )
