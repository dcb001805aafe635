# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the tasks of one run have repaired, and when routes and subscriptions were intact."""

from __future__ import annotations

import json
import math
import time
from pathlib import Path

INTACT = ""  # in place of a damage


class RepairLog:
    """A file in the run's folder on the controller. Without a folder, nothing is noted."""

    def __init__(self, folder: str | None):
        self._path = Path(folder, "repairs.jsonl") if folder else None

    def note(self, damage: str) -> None:
        """Note that a repair begins, or with INTACT that everything is reachable."""
        if self._path and self._path.parent.is_dir():
            with self._path.open("a", encoding="utf-8") as log:
                log.write(json.dumps([time.time(), damage]) + "\n")

    def sentences(self, since: float) -> list[str]:
        """Describe each finished repair. Its gap lies between two moments when all was intact."""
        sentences = []
        intact_at = None
        damages: set[str] = set()
        for moment, damage in self._entries(since):
            if damage != INTACT:
                damages.add(damage)
                continue
            if damages:
                sentences.append(_sentence(damages, intact_at, moment))
                damages = set()
            intact_at = moment
        return sentences

    def _entries(self, since: float) -> list[tuple[float, str]]:
        if not (self._path and self._path.exists()):
            return []
        lines = self._path.read_text(encoding="utf-8").splitlines()
        return [(moment, damage) for moment, damage in map(json.loads, lines) if moment >= since]


def _sentence(damages: set[str], intact_at: float | None, repaired_at: float) -> str:
    how_long = "since before this change"
    if intact_at is not None:
        how_long = f"for up to {math.ceil(repaired_at - intact_at)} s"
    clock = time.strftime("%H:%M:%S UTC", time.gmtime(repaired_at))
    return (
        f"Repaired {' and '.join(sorted(damages))} at {clock}. Requests or messages may have been"
        f" lost {how_long}."
    )
