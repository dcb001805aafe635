# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A requested change of slices on the April builds, which keeps the routes reachable.

The order: scale leaving slices down, make the change with interim counts, unload the surplus one
instance at a time, repair what is lost, and start the instances that were held back.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import replace

from ....basics.errors import AetherError
from ....basics.option_names import named
from ....cluster.blueprints import Blueprint, Document, Slice
from ....cluster.extra_instances import wanted_counts
from ....cluster.failures import deleted_on_request
from ....cluster.placement import Numbers, wanted_numbers
from ....cluster.report import short
from ....cluster.slice_plan import Outcome
from ....operations.applications.released import former_blueprint, read_documents
from ....operations.applications.rollback import restore, roll_back, steps_back_to
from ....operations.applications.slices import PlainRollout
from ....operations.generation import JarStore
from ..instances.route_tables import names
from . import stand_in
from .executor import Executor

MAY_RUN_TWICE = " If {} may run twice for a while, more moves are possible with {}."
CONTINUE_AFTER_RESTART = (
    " The playbook rolling_restart makes the routes known again, and then continues; with"
    " aether_graceful, scale_slices restarts a member by itself. To accept failed requests instead,"
    " set {}."
)


class Rollout(PlainRollout):
    """See operations/generation.py."""

    executor: Executor

    def __init__(self, executor: Executor):
        super().__init__(executor)
        self._owner = executor.owner
        self._owner.keeps_single = self.plan.policy.keeps_single
        self._lowered: dict[str, int] = {}  # requested counts below those that run

    @contextmanager
    def guarding_routes(self) -> Iterator[None]:
        if not self.plan.changes:
            self._owner.want(self.plan.counts)  # an extra instance may be a wanted one from now on
        if self.session.check_mode:
            self.executor.remark(*self._owner.forecasts.of_counts(self.plan.counts))
            yield
            self._owner.forecasts.list_lowering(self._lowered)
            return
        with super().guarding_routes():
            yield
            self._unload_surplus()
        self._end_interim_counts()
        if self.plan.new_minimum:  # it was applied with the previous count
            self._owner.align_blueprints([self.plan.artifact])

    def carry_out(self) -> Outcome:
        return self.executor.run(self._preview if self.session.check_mode else self._protect_routes)

    def start_stand_in(self, previous: Blueprint | None, jars: JarStore) -> None:
        if previous and self.plan.gone:
            stand_in.start(self.session, self.plan, previous, jars)

    def stop_stand_in(self, previous: Blueprint | None) -> None:
        if previous:
            stand_in.stop(self.session, previous)

    def retire(self, previous: Blueprint | None) -> None:
        self.stop_stand_in(previous)
        self._wait_until_unloaded([*self.plan.gone, *map(stand_in.copy_of, self.plan.gone)])
        self._owner.repair()

    def member_to_restart(self) -> str:
        return self._owner.member_to_restart()

    def _finish(self) -> list[str]:
        return self._owner.finish()

    # --- before the first write of the plan

    def _protect_routes(self) -> None:
        leaving = self.plan.leaving
        self._owner.want(self.plan.counts)
        self._lowered = self._requested(self._owner.extras())
        self._owner.shrink(leaving, for_good=self.plan.step == "delete")
        targets = self.session.last.layout.targets
        shrunk = {**self.plan.running, **{a: targets.get(a, 0) for a in leaving}}
        self.executor.running = {artifact: count for artifact, count in shrunk.items() if count}
        has_gap = self._owner.before_removal(leaving)
        if leaving and (has_gap or self._owner.extras()):
            self._keep_room()
        self._before_replacement()

    def _before_replacement(self) -> None:
        if self.plan.step == "apply":  # a deletion makes the autoscaler forget the version
            self._owner.before_replacement(self.plan.gone)

    def _preview(self) -> None:
        """List the writes that ``_protect_routes`` would begin with."""
        extras = self._owner.want(self.plan.counts)
        self._lowered = self._requested(extras)
        self._owner.forecasts.list_removal(self.plan.leaving, for_good=self.plan.step == "delete")
        for artifact in self._lowered:
            self.executor.hold_at(artifact, extras[artifact].running)
        self._before_replacement()

    def _requested(self, extras: Mapping[str, object]) -> dict[str, int]:
        return {a: count for a, count in self.plan.counts.items() if count and a in extras}

    def _keep_room(self) -> None:
        """Start new slices on all members but one: only drains remove extra instances."""
        room = len(self.session.last.layout.on_duty)
        for artifact, entry in self.plan.slices.items():
            if (
                entry.own_minimum < entry.instances == room
                and artifact not in self.executor.running
            ):
                self.session.say(f"{short(artifact)} gets its last instance at the end.")
                self.executor.hold_at(artifact, room - 1)

    # --- afterwards

    def _unload_surplus(self) -> None:
        """Reach the lower counts. Raises AetherError (``routes_at_risk``)."""
        if not self._lowered:
            return
        documents = read_documents(self.session)
        numbers = self._wanted_numbers()
        is_lowered = self._lower()
        self._restore_removed(documents, numbers)
        if not is_lowered:
            return
        for artifact, count in self._lowered.items():
            self.executor.expect(Slice(artifact, count, 0))
        if not self.plan.policy.accepts_minimum:
            self.executor.hold_extras()  # of other slices, which have kept their routes
            self.executor.wait()

    def _lower(self) -> bool:
        """Return False if the surplus stays: a deployment only warns of extra instances."""
        try:
            self._owner.lower(self._lowered)
        except AetherError as error:
            if error.kind != "routes_at_risk":
                raise
            if self.plan.policy.accepts_minimum:
                return False
            if "lost_routes" not in self.plan.policy.allowed:
                if singletons := self._owner.kept_single():
                    consent = named("allow: [only_instance]")
                    error.message += MAY_RUN_TWICE.format(names(singletons), consent)
                error.message += CONTINUE_AFTER_RESTART.format(named("allow_lost_routes: true"))
                raise
            self._owner.lower_at_once(self._lowered)
        return True

    def _wanted_numbers(self) -> Numbers:
        """Return the count and the minimum of each slice, without its extra instances."""
        counts = {**wanted_counts(self._owner.extras()), **self._lowered}
        numbers = wanted_numbers(self.session.last)
        return {a: [counts.get(a, count), minimum] for a, (count, minimum) in numbers.items()}

    def _restore_removed(self, documents: Sequence[Document], numbers: Numbers) -> None:
        """Now and then the product removes a blueprint during a drain (docs/product.md 5)."""
        look = self.session.last
        present = {identity for view in look.reliable for identity in view.blueprints}
        removed = [document for document in documents if document.id not in present]
        if not (removed and look.reliable):
            return
        deleted = deleted_on_request(self.session.events())
        for document in removed:
            if document.id not in deleted:
                sentence = f"The cluster has removed {document.id} by itself. It is applied again."
                self.session.say(sentence)
                self.executor.remark(sentence)
                former = former_blueprint(self.session, document, numbers)
                restore(self.session, steps_back_to(self.session, former), self.plan.policy)

    def _end_interim_counts(self) -> None:
        """Apply the blueprint as it was requested, if it was sent with other counts."""
        executor = self.executor
        for artifact in executor.interim:
            executor.expect_count(artifact, self.plan.counts[artifact])
        executor.hold_extras()
        if self.plan.blueprint is None or executor.applied == self.plan.blueprint:
            return
        policy = replace(self.plan.policy, stable_for=0.0)
        sent = next((d for d in read_documents(self.session) if d.id == self.plan.id), None)
        steps = steps_back_to(self.session, former_blueprint(self.session, sent))
        try:
            last = self.session.slices.apply(self.plan.blueprint, policy)
        except AetherError as error:
            if steps and error.kind in ("failed", "rejected"):  # that may cost the blueprint
                raise roll_back(self.session, steps, error, policy) from error
            raise
        executor.outcome = replace(executor.outcome, missing=last.missing)
