# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which steps a run has done, and which members it has stopped without a complete drain."""

from __future__ import annotations

from collections.abc import Sequence

from ..cluster.plan import Step
from .run_log import RunLog, time_of_day


class StepLog:
    def __init__(self, folder: str | None):
        self._done = RunLog(folder, "steps")
        self._undrained = RunLog(folder, "undrained")

    def note_done(self, step: Step) -> None:
        self._done.append([step.host, step.action])

    def note_undrained(self, member: str) -> None:
        self._undrained.append(member)

    def done(self, planned: Sequence[Step], since: float) -> list[Step]:
        """Return those of the planned steps that have changed their node."""
        noted = [entry for _moment, entry in self._done.entries(since)]
        return [step for step in planned if [step.host, step.action] in noted]

    def warnings(self, since: float) -> list[str]:
        return [
            f"Warning: {member} stopped without a complete drain at {time_of_day(moment)}."
            " Requests may have failed then, and messages may have been lost."
            for moment, member in self._undrained.entries(since)
        ]
