# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Carries out a plan on the April builds: it retries lost races, and keeps extra instances.

A lower count would unload all surplus instances at once. So they stay as extra instances while the
rest of the change is made. The owner unloads them afterwards.
"""

from __future__ import annotations

import itertools
from collections.abc import Callable, Iterator

from ....api.client import Answer
from ....cluster.blueprints import Blueprint, with_counts
from ....cluster.look import Look
from ....cluster.report import short
from ....cluster.slice_plan import SlicePlan, minimums
from ....cluster.stale_entries import BLOCKED, blocking, harmful
from ....operations.applications import executor
from ....operations.applications.follow import wait_until_removed
from ....operations.applications.new_events import NewEvents
from ....operations.applications.released import read_documents
from ....operations.session import Session
from ..instances.applying import keep_from_removal, send_blueprint
from ..instances.missing_instances import before_deletion
from ..instances.owner import owner_of
from ..instances.route_plan import Move
from .races import RaceWatch, StartAnew, TryAgain


class Executor(executor.Executor):
    """``has_rollback``: whether the caller brings back the previous version after a failure."""

    def __init__(self, session: Session, plan: SlicePlan, has_rollback: bool = False):
        super().__init__(session, plan)
        self.owner = owner_of(session)
        self.interim: dict[str, int] = {}  # counts that stand in for the requested ones
        self.applied = plan.blueprint  # as it was sent, with such counts
        self._has_rollback = has_rollback and bool(plan.running)

    def expect_count(self, artifact: str, count: int) -> None:
        minimum = self.plan.slices[artifact].minimum
        self.expect(self.expected.slices[artifact].with_count(count, minimum))

    def hold_at(self, artifact: str, count: int) -> None:
        """Keep a slice at another count than requested, until the rest of the plan is done."""
        self.interim[artifact] = count
        self.expect_count(artifact, count)

    def hold_extras(self) -> None:
        for artifact, extra in self.owner.extras().items():
            if self.plan.counts.get(artifact):
                self.hold_at(artifact, extra.running)

    def _prepare(self) -> None:
        super()._prepare()
        self.owner.outlast_repeated_writes(self._changes_of_counts())
        if self.plan.current and self.plan.step in ("delete", "replace"):
            before_deletion(self.session, self.plan.current)

    def _changes_of_counts(self) -> Iterator[Move]:
        """Yield a move for each slice that runs, and gets another count."""
        running = self.session.last.layout.targets
        for artifact, count in self.plan.counts.items():
            if count and running.get(artifact, count) != count:
                yield Move("add" if count > running[artifact] else "unload", artifact)

    def _carry_out(self) -> None:
        self.hold_extras()
        if self.plan.step == "scale" and self.plan.artifact in self.interim:
            return  # the owner unloads; an instance that is missing meanwhile is no obstacle
        super()._carry_out()
        if not (self.outcome.failure or self.session.check_mode):
            self.owner.repair()

    def _send_and_wait(self) -> None:
        plan = self.plan
        # When every slice starts anyway, it costs little to start them once more.
        may_start_anew = plan.applies and not any(map(plan.wanted.get, self.running))
        for tries in itertools.count(1):
            watch = self._send_try(tries, may_start_anew)
            try:
                self.wait(watch)
                return
            except TryAgain as reason:
                if isinstance(reason, StartAnew):
                    # Only a blueprint that is deleted takes old entries along (docs/product.md 5).
                    self._delete("removes instances that do not run")
                    may_start_anew = False
                self.session.say(f"Applying the blueprint again: {reason}.")
            wait_until_removed(self.session, minimums(plan))
            self._documents = read_documents(self.session)

    def _send_try(self, tries: int, may_start_anew: bool) -> RaceWatch:
        """What previous tries have caused does not count for this one."""
        watch = RaceWatch(
            self.session,
            NewEvents.from_now(self.session),
            self._counts_before() if tries == 1 else self.session.last.layout.targets,
            tries=tries,
            has_rollback=self._has_rollback,
            may_start_anew=may_start_anew,
        )
        if tries == 1:
            self._send()
        elif self.plan.blueprint:
            self._apply(self.plan.blueprint)
        return watch

    def _scale(self, artifact: str, count: int) -> None:
        self.owner.moves.allow_count(artifact, count)
        super()._scale(artifact, count)

    def _delete(self, why: str) -> None:
        super()._delete(why)
        if self.plan.step == "replace":
            self.running = {}

    def _apply(self, blueprint: Blueprint) -> None:
        self.applied = with_counts(blueprint, self.interim)
        self._post(self.applied)
        # Applied only once, a running blueprint is removed when an instance fails later.
        is_running = any(entry.artifact in self.running for entry in blueprint.slices)
        if self.plan.has_calls or is_running:
            keep_from_removal(self.session, blueprint.id, self.applied.text)
        self._write_notes(self.applied)

    def _send_blueprint(
        self, blueprint: Blueprint, why: str, took_effect: Callable[[], bool]
    ) -> Answer:
        return send_blueprint(self.session, blueprint.text, why, took_effect)

    def _observe(self) -> Look:
        """Also repair the routes of the slices that run on."""
        self.session.observe()
        wanted = self.expected.wanted
        changing = [a for a, count in wanted.items() if not (count and a in self.running)]
        if self.owner.start_repair(changing):
            self.session.observe()
            self.hold_extras()
        return self.session.last

    def _obstacles(self, goal: SlicePlan) -> Iterator[str]:
        if not any(goal.wanted.values()):
            yield (
                "The autoscaler may have changed the slice, and then it stays. Apply the blueprint"
                " again, and delete it again."
            )
        for artifact, member in blocking(self.session.entries.unloaded, self.session.last):
            if artifact in goal.wanted:
                yield f"{BLOCKED % (short(artifact), member)} Run site, which restarts one member."
        for artifact, member in harmful(self.session.entries.shown_by, self.session.last.layout):
            if artifact in goal.wanted:
                yield f"{short(artifact)} has a stale entry on {member}. Run site to remove it."
