# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the steps of a run have done, for its last lines."""

from __future__ import annotations

from collections.abc import Sequence

from ..cluster.members.plan import Step
from .run_log import RunLog


class StepLog:
    def __init__(self, folder: str | None):
        self._done = RunLog(folder, "steps")
        self._warnings = RunLog(folder, "warnings")

    def note_done(self, step: Step) -> None:
        self._done.append([step.host, step.action])

    def done(self, planned: Sequence[Step], since: float) -> list[Step]:
        """Return those of the planned steps that have changed their node."""
        noted = [entry for _moment, entry in self._done.entries(since)]
        return [step for step in planned if [step.host, step.action] in noted]

    def note_warning(self, sentence: str) -> None:
        self._warnings.append(sentence)

    def warnings(self, since: float) -> list[str]:
        sentences = [sentence for _moment, sentence in self._warnings.entries(since)]
        return [f"Warning: {sentence}" for sentence in dict.fromkeys(sentences)]
