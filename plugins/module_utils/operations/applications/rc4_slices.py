# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""How the slices of 1.0.0-rc4 change: a running one keeps its count (docs/product-rc4.md 9)."""

from __future__ import annotations

from collections.abc import Collection, Mapping

from ...basics.findings import Finding
from ...basics.waiting import SOON, Polled
from ...cluster.applications.blueprints import Slice
from ...cluster.applications.failures import Event
from ...cluster.applications.slice_plan import Policy, SlicePlan, minimums
from ...cluster.look import Look
from ..session import Session
from ..via_leader import write_through
from . import executor, follow, held_counts
from .messages import refused
from .new_events import NewEvents
from .planning import plan_scaling
from .slices import PlainSlices

SHOWN_WITHIN = 3.0  # seconds


class Watch(follow.Watch):
    """Also scales each slice once that has not taken the count of its blueprint."""

    def __init__(self, session: Session, events: NewEvents, before: Mapping[str, int]):
        super().__init__(session, events, before)
        self._scaled: set[str] = set()

    def _check_counts(self, look: Look, plan: SlicePlan, events: list[Event]) -> list[Slice]:
        if plan.applies:
            for artifact in sorted(minimums(plan).keys() - self._taken - self._scaled):
                self._set_count(look, plan.slices[artifact])
        return super()._check_counts(look, plan, events)

    def _set_count(self, look: Look, entry: Slice) -> None:
        """Not before the slice shows the new version and minimum, which scaling could overwrite."""
        view = look.witness
        count = view.targets.get(entry.artifact, entry.instances)
        if count != entry.instances and view.minimums.get(entry.artifact) == entry.minimum:
            request = self.session.dialect.scale(entry.artifact, entry.instances)
            write_through(self.session, request, "the number of the blueprint", lambda: False)
            self._scaled.add(entry.artifact)
            self._before[entry.artifact] = count


class Executor(executor.Executor):
    WATCH = Watch


class Slices(PlainSlices):
    """See operations/generation.py."""

    EXECUTOR = Executor

    def lower_where_easy(self, counts: Mapping[str, int], leaving: Collection[str]) -> None:
        """Send one request for each slice, and wait for no instance."""
        session = self.session
        plans = [plan_scaling(session, a, count, Policy()) for a, count in counts.items()]
        if refusals := dict.fromkeys(refusal for plan in plans for refusal in plan.refusals):
            raise refused(list(refusals))
        for artifact, count in counts.items():
            why = f"scale {artifact} to {count} instances"
            write_through(session, session.dialect.scale(artifact, count), why, lambda: False)

        def is_shown() -> Polled:
            shown = session.observe().layout.targets
            are_lower = all(shown.get(a, 0) <= count for a, count in counts.items())
            return are_lower, "Waiting for the members to show the lower counts."

        # The autoscaler may raise a count again at once, so the end of this wait is no error.
        if counts and not session.check_mode:
            session.wait(is_shown, SHOWN_WITHIN, longest_pause=SOON)

    def hold_counts(self, counts: Mapping[str, int]) -> tuple[list[str], list[str]]:
        return held_counts.hold_counts(self.session, counts)

    def unheld_counts(self, counts: Mapping[str, int]) -> list[Finding]:
        return [hold.as_finding() for hold in held_counts.missing_holds(self.session, counts)]
