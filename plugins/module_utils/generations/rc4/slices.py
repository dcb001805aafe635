# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""How the slices of 1.0.0-rc4 change: a running one keeps its count (docs/product-rc4.md 9)."""

from __future__ import annotations

from collections.abc import Mapping

from ...cluster.blueprints import Slice
from ...cluster.failures import Event
from ...cluster.look import Look
from ...cluster.slice_plan import SlicePlan, minimums
from ...operations.applications import executor, follow
from ...operations.applications.new_events import NewEvents
from ...operations.applications.slices import PlainSlices
from ...operations.session import Session
from ...operations.via_leader import write_through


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
