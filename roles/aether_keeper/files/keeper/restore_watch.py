# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Follows the restore after a new start of the cluster, whoever makes it.

Slices start in any order. A publisher that gets requests before its subscribers run loses the
messages, so the health check fails until all slices run.
"""

from __future__ import annotations

import threading
import time
from collections.abc import Set as AbstractSet

from aether.saving.versions import Keepers

# Seconds in which no further slice is wanted or starts.
GIVES_UP_AFTER = 180.0  # longer than a turn of keeping.py, after which another keeper restores
COMPLETE_AFTER = 10.0  # while all slices run, and no keeper can tell whether a blueprint is missing


class RestoreWatch:
    """Holds traffic back once at most for each run of the own node (``Host.run_of_node``).

    So no later deployment takes a member out. The keeper's loop and the health check both tell it
    what they see: the loop may be busy with the restore, and no load balancer may ask.
    """

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._began_in = self._ended_in = ""  # runs
        self._wanted: set[str] = set()
        self._started: set[str] = set()
        self._progress_at = 0.0

    def has_ended(self, run: str) -> bool:
        return not run or run == self._ended_in

    def is_under_way(self, run: str) -> bool:
        return run == self._began_in and not self.has_ended(run)

    def holds_traffic(self, run: str) -> bool:
        with self._lock:
            return self.is_under_way(run) and self._quiet() < GIVES_UP_AFTER

    def note(
        self,
        keepers: Keepers,
        wanted: AbstractSet[str],
        active: AbstractSet[str],
        is_complete: bool,
    ) -> None:
        """Take in the slices that the cluster wants, and those with an active instance.

        ``is_complete``: a keeper has found that the cluster lacks no part of the saved state.
        """
        run = keepers.runs[keepers.me]
        all_run = wanted <= active
        with self._lock:
            if self.has_ended(run):
                return
            if run != self._began_in:
                if wanted and all_run:
                    self._ended_in = run
                elif keepers.believed and not keepers.witnesses:
                    self._begin(run, wanted, active)
                return
            # An empty cluster has no traffic to lose, and its restore may begin much later.
            has_given_up = bool(self._started) and self._quiet() >= GIVES_UP_AFTER
            self._note_progress(wanted, active)
            has_settled = bool(wanted) and self._quiet() >= COMPLETE_AFTER
            if has_given_up or (all_run and (is_complete or has_settled)):
                self._ended_in = run

    def _begin(self, run: str, wanted: AbstractSet[str], active: AbstractSet[str]) -> None:
        self._began_in = run
        self._wanted = set(wanted)
        self._started = set(active)
        self._progress_at = time.monotonic()

    def _note_progress(self, wanted: AbstractSet[str], active: AbstractSet[str]) -> None:
        """A slice that fails and is tried again counts only once."""
        if wanted - self._wanted or active - self._started:
            self._progress_at = time.monotonic()
        self._wanted.update(wanted)
        self._started.update(active)

    def _quiet(self) -> float:
        return time.monotonic() - self._progress_at
