# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the tasks of one run have repaired, and when routes and subscriptions were intact."""

from __future__ import annotations

import math

from .run_log import RunLog, time_of_day

INTACT = ""  # in place of a damage


class RepairLog:
    def __init__(self, folder: str | None):
        self._log = RunLog(folder, "repairs")

    def note(self, damage: str) -> None:
        """Note that a repair begins, or with INTACT that everything is reachable."""
        self._log.append(damage)

    def sentences(self, since: float) -> list[str]:
        """Describe each finished repair. Its gap lies between two moments when all was intact."""
        sentences = []
        intact_at = None
        damages: set[str] = set()
        for moment, damage in self._log.entries(since):
            if damage != INTACT:
                damages.add(damage)
                continue
            if damages:
                sentences.append(_sentence(damages, intact_at, moment))
                damages = set()
            intact_at = moment
        return sentences


def _sentence(damages: set[str], intact_at: float | None, repaired_at: float) -> str:
    how_long = "since before this change"
    if intact_at is not None:
        how_long = f"for up to {math.ceil(repaired_at - intact_at)} s"
    clock = time_of_day(repaired_at)
    return (
        f"Repaired {' and '.join(sorted(damages))} at {clock}. Requests or messages may have been"
        f" lost {how_long}."
    )
