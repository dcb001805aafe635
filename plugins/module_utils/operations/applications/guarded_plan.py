# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Fits a change of slices to the guard of routes.

A lower count would unload all surplus instances at once. So they first stay as extra instances, the
rest of the change is made, and then the guard unloads them one at a time.
"""

from __future__ import annotations

from dataclasses import replace

from ...basics.errors import AetherError
from ...cluster.report import short
from ...cluster.slice_plan import SlicePlan
from ..routes import RouteGuard
from .request import Request

CONTINUE_AFTER_RESTART = (
    " The play rolling_restart makes the routes known again, and then continues; with"
    " aether_graceful, scale_slices restarts a member by itself. To accept failed requests instead,"
    " set allow_lost_routes: true."
)


class GuardedPlan:
    """Keeps ``plan`` in step with the extra instances of its slices."""

    def __init__(self, guard: RouteGuard, plan: SlicePlan, request: Request):
        self.guard = guard
        self.plan = plan
        self.request = request
        self.requested = {artifact: entry.instances for artifact, entry in plan.slices.items()}
        self.interim: dict[str, int] = {}  # the counts that the plan expects for now
        self._lowered: dict[str, int] = {}
        self._before = dict(plan.before)  # the guard may scale leaving slices down

    def note_counts(self) -> None:
        """Tell the guard what is requested. A rollback makes no extra instance a wanted one."""
        kept = self.guard.extras() if self.request.is_follow_up else {}
        self.guard.want({a: count for a, count in self.requested.items() if a not in kept})

    def prepare(self) -> None:
        """Do what must come before the first write of the plan."""
        plan = self.plan
        self.note_counts()
        extras = self.guard.extras()
        self._lowered = {a: count for a, count in self.requested.items() if a in extras and count}
        leaving = list(plan.before) if plan.step == "replace" else plan.gone
        if not self.request.is_follow_up:  # a rollback must be quick
            self.guard.shrink(leaving, for_good=plan.step == "delete")
            targets = self.guard.session.last.layout.targets
            plan.before.update({a: targets.get(a, 0) for a in leaving if a in plan.before})
        has_gap = self.guard.before_removal(leaving)
        if leaving and (has_gap or self.guard.extras()) and not self.request.is_follow_up:
            self._keep_room()
        self._expect_extras()

    def start_repair(self) -> None:
        """Repair the routes of the slices that run on, while the plan is carried out."""
        plan = self.plan
        changing = [a for a, count in plan.wanted.items() if not (count and plan.before.get(a))]
        if self.guard.start_repair(changing):
            self.guard.session.observe()
            self._expect_extras()

    def unload_surplus(self) -> bool:
        """Reach the lower counts, and say whether there were any.

        Raises AetherError (``routes_at_risk``).
        """
        if not self._lowered:
            return False
        try:
            self.guard.lower(self._lowered)
        except AetherError as error:
            if error.kind != "routes_at_risk":
                raise
            if self.request.accepts_minimum:  # a deployment only warns of extra instances
                return False
            if "lost_routes" not in self.request.allowed:
                error.message += CONTINUE_AFTER_RESTART
                raise
            self.guard.session.say("Requests may fail until lost routes are repaired.")
            self.guard.lower_at_once(self._lowered)
        for artifact, count in self._lowered.items():
            self._expect(artifact, count)
            self.plan.slices[artifact] = replace(self.plan.slices[artifact], minimum=0)
        return True

    def _keep_room(self) -> None:
        """Start new slices on all members but one: only drains remove extra instances."""
        session = self.guard.session
        room = len(session.last.layout.on_duty)
        for artifact, entry in list(self.plan.slices.items()):
            if entry.minimum < entry.instances == room and not self.plan.before[artifact]:
                session.say(f"{short(artifact)} gets its last instance at the end")
                self.interim[artifact] = room - 1
                self._expect(artifact, room - 1)

    def expect_requested(self) -> None:
        """Make the plan show the first and the final counts, for the result."""
        self.plan.before.update({a: n for a, n in self._before.items() if a in self.plan.before})
        for artifact in self.interim:
            self._expect(artifact, self.requested[artifact])
        self._expect_extras()

    def _expect_extras(self) -> None:
        for artifact, extra in self.guard.extras().items():
            if self.requested.get(artifact):
                self.interim[artifact] = extra.running
                self._expect(artifact, extra.running)

    def _expect(self, artifact: str, count: int) -> None:
        room = len(self.guard.session.last.layout.on_duty)
        self.plan.slices[artifact] = replace(self.plan.slices[artifact], instances=count)
        self.plan.wanted[artifact] = min(count, room)
