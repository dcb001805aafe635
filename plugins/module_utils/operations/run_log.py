# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Lets the tasks of one run note what they have done, for its last lines."""

from __future__ import annotations

import json
import time
from pathlib import Path
from typing import Any


class RunLog:
    """A file in the run's folder on the controller. Without a folder, nothing is noted."""

    def __init__(self, folder: str | None, name: str):
        self._path = Path(folder, f"{name}.jsonl") if folder else None

    def append(self, entry: object) -> None:
        if self._path and self._path.parent.is_dir():
            with self._path.open("a", encoding="utf-8") as log:
                log.write(json.dumps([time.time(), entry]) + "\n")

    def entries(self, since: float) -> list[tuple[float, Any]]:
        """Return each entry from that moment on, with its time."""
        if not (self._path and self._path.exists()):
            return []
        lines = self._path.read_text(encoding="utf-8").splitlines()
        return [(moment, entry) for moment, entry in map(json.loads, lines) if moment >= since]
