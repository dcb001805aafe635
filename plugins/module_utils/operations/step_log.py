# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the steps of a run have done, for its last lines."""

from __future__ import annotations

import json
import time
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from ..cluster.members.plan import Step


class StepLog:
    """Files in the run's folder on the controller. Without a folder, nothing is noted."""

    def __init__(self, folder: str | None):
        self._folder = Path(folder) if folder else None

    def note_done(self, step: Step) -> None:
        self._append("steps", [step.host, step.action])

    def done(self, planned: Sequence[Step], since: float) -> list[Step]:
        """Return those of the planned steps that have changed their node."""
        noted = self._entries("steps", since)
        return [step for step in planned if [step.host, step.action] in noted]

    def note_warning(self, sentence: str) -> None:
        self._append("warnings", sentence)

    def warnings(self, since: float) -> list[str]:
        sentences = self._entries("warnings", since)
        return [f"Warning: {sentence}" for sentence in dict.fromkeys(sentences)]

    def _append(self, name: str, entry: object) -> None:
        if self._folder and self._folder.is_dir():
            with (self._folder / f"{name}.jsonl").open("a", encoding="utf-8") as log:
                log.write(json.dumps([time.time(), entry]) + "\n")

    def _entries(self, name: str, since: float) -> list[Any]:
        """Return each entry from that moment on."""
        path = self._folder / f"{name}.jsonl" if self._folder else None
        lines = path.read_text(encoding="utf-8").splitlines() if path and path.exists() else []
        return [entry for moment, entry in map(json.loads, lines) if moment >= since]
