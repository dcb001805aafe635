# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Changes slices on a product that needs no workaround. Each generation adds its own rules.

operations/generation.py describes the methods.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from contextlib import contextmanager

from ...basics.errors import AetherError
from ...basics.findings import Finding
from ...basics.waiting import SOON, Polled
from ...cluster.applications.blueprints import Blueprint
from ...cluster.applications.extra_instances import Extra
from ...cluster.applications.slice_plan import Outcome, Policy, SlicePlan
from ...cluster.look import Look
from ...cluster.members.serving_capacity import Room
from ...cluster.model import View
from ...saving.difference import Step
from ...saving.saved import Saved
from ...saving.state import State
from .. import generation
from ..routes import check_routes
from ..session import Session
from .executor import Executor
from .jars import provide_jars
from .messages import continued, refused
from .planning import plan_blueprint, plan_deletion, plan_scaling
from .released import read_documents


class PlainSlices:
    EXECUTOR = Executor

    def __init__(self, session: Session):
        self.session = session

    def rollout(self, plan: SlicePlan) -> generation.Rollout:
        return PlainRollout(self.EXECUTOR(self.session, plan))

    def restoration(self, saved: Saved) -> generation.Restoration:
        return PlainRestoration(self.session)

    def apply(self, blueprint: Blueprint, policy: Policy) -> Outcome:
        session = self.session
        session.look()
        plan = plan_blueprint(session, blueprint, policy, read_documents(session))
        if plan.applies and not (plan.refusals or session.check_mode):
            plan = provide_jars(session, plan)
        outcome = self._step(plan)
        if left := ", ".join(a for a in plan.left if a in session.last.layout.hosts):
            raise AetherError(
                "cannot",
                f"{left} still runs, without a blueprint. To remove it, delete {plan.id} and apply"
                " it again.",
            )
        return outcome

    def scale(self, artifact: str, instances: int, policy: Policy) -> Outcome:
        self.session.look()
        return self._step(plan_scaling(self.session, artifact, instances, policy))

    def delete(self, identity: str, policy: Policy) -> Outcome:
        self.session.look()
        return self._step(plan_deletion(self.session, identity, policy))

    def lower_where_easy(self, counts: Mapping[str, int], leaving: Collection[str]) -> None:
        for artifact, count in counts.items():
            self.scale(artifact, count, Policy(accepts_minimum=True))

    def hold_counts(self, counts: Mapping[str, int]) -> tuple[list[str], list[str]]:
        return [], []

    def unheld_counts(self, counts: Mapping[str, int]) -> list[Finding]:
        return []

    def doubled_by(self, counts: Mapping[str, int]) -> set[str]:
        return set()

    def make_room(self, room: Room) -> set[str]:
        self.lower_where_easy(room.wanted, room.leaving)  # its drains need no free member
        return set()

    def pin_counts(self, blueprint: Blueprint, counts: Mapping[str, int]) -> Blueprint:
        return blueprint

    def repair_routes(self) -> list[str]:
        check_routes(self.session)
        return []

    def extra_instances(self) -> dict[str, Extra]:
        return {}

    def proven_starts(self, views: Sequence[View]) -> set[tuple[str, str]]:
        return set()

    def _step(self, plan: SlicePlan) -> Outcome:
        if plan.refusals:
            raise refused(plan.refusals)
        outcome = self._execute(plan)
        if outcome.failure:
            raise outcome.failure
        return outcome

    def _execute(self, plan: SlicePlan) -> Outcome:
        return self.EXECUTOR(self.session, plan).run()


class PlainRollout:
    def __init__(self, executor: Executor):
        self.executor = executor
        self.session = executor.session
        self.plan = executor.plan

    @property
    def outcome(self) -> Outcome:
        return self.executor.outcome

    @contextmanager
    def guarding_routes(self) -> Iterator[None]:
        try:
            yield
        except AetherError as error:
            try:
                self._finish()
            except AetherError as second:
                error.message = continued(error.message, second.message)
            raise
        self.executor.remark(*self._finish())

    def carry_out(self) -> Outcome:
        return self.executor.run()

    def start_stand_in(self, previous: Blueprint | None, jars: generation.JarStore) -> None:
        pass

    def stop_stand_in(self, previous: Blueprint | None) -> None:
        pass

    def retire(self, previous: Blueprint | None) -> None:
        self._wait_until_unloaded(self.plan.gone)

    def member_to_restart(self) -> str:
        return ""

    def _finish(self) -> list[str]:
        check_routes(self.session)
        return []

    def _wait_until_unloaded(self, artifacts: Collection[str]) -> None:
        """A node may keep a previous version after its entry has gone (docs/product.md 5).

        That is no fault of the new one, so it is only a warning if it stays.
        """

        def poll() -> Polled:
            views = self.session.observe().answering
            if not views:
                return False, "No member tells whether the previous version is still loaded."
            late = [view.id for view in views if set(artifacts).intersection(view.loaded or ())]
            return not late, f"The previous version is still loaded on {', '.join(late)}."

        waited = self.session.wait(poll, self.plan.policy.timeout, longest_pause=SOON)
        if not waited.met:
            self.executor.remark(f"{waited.last} It may answer requests. Run rolling_restart.")


class PlainRestoration:
    def __init__(self, session: Session):
        self.session = session

    def rounds(self, steps: Sequence[Step]) -> Iterator[Sequence[Step]]:
        yield steps

    def send(self, step: Step, now: State, write: Callable[[], object]) -> None:
        write()

    def watch(self, look: Look, pending: Collection[str]) -> bool:
        return False

    def finish(self) -> list[str]:
        check_routes(self.session)
        return []
