# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the steps of a run have done: for its last lines, and for the task that follows."""

from __future__ import annotations

import time
from collections.abc import Sequence

from ..cluster.members.plan import Step
from .run_log import RunLog, time_of_day

STEP_ENDS_WITHIN = 120.0  # seconds after its drain; a user's own tasks begin no further step


class StepLog:
    def __init__(self, folder: str | None):
        self._done = RunLog(folder, "steps")
        self._warnings = RunLog(folder, "warnings")
        self._stuck = RunLog(folder, "stuck")
        self._returns = RunLog(folder, "returns")

    def note_done(self, step: Step) -> None:
        self._done.append([step.host, step.action])

    def done(self, planned: Sequence[Step], since: float) -> list[Step]:
        """Return those of the planned steps that have changed their node."""
        noted = [entry for _moment, entry in self._done.entries(since)]
        return [step for step in planned if [step.host, step.action] in noted]

    def note_undrained(self, member: str, reason: str = "") -> None:
        self.note_warning(
            f"{member} stopped without a complete drain at {time_of_day(time.time())}. Requests may"
            f" have failed then, and messages may have been lost. {reason}".rstrip()
        )

    def note_warning(self, sentence: str) -> None:
        self._warnings.append(sentence)

    def warnings(self, since: float) -> list[str]:
        sentences = [sentence for _moment, sentence in self._warnings.entries(since)]
        return [f"Warning: {sentence}" for sentence in dict.fromkeys(sentences)]

    def note_dry_return(self, member: str) -> None:
        """Note that a task of a dry run would have put the member back on duty."""
        self._returns.append(member)

    def dry_returns(self) -> frozenset[str]:
        return frozenset(member for _moment, member in self._returns.entries(since=0))

    def note_stuck_drain(self, is_stuck: bool) -> None:
        """Note that a drain is stuck, or with False that another step begins."""
        self._stuck.append(is_stuck)

    def has_stuck_drain(self) -> bool:
        """Tell whether a drain of the present step was stuck."""
        entries = self._stuck.entries(since=time.time() - STEP_ENDS_WITHIN)
        return bool(entries and entries[-1][1])
