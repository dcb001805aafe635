# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The stages of a switchover, and which of them may run now."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import dataclass

BUILD = "build"
FORM = "form"
CLEAR = "clear"
COPY = "copy"
MATCH = "match"
DEPLOY = "deploy"
PROVE = "prove"
COMPARE = "compare"
OPEN = "open"
CLOSE = "close"
OBSERVE = "observe"
COMMIT = "commit"
STOP = "stop"
# After a failure.
REOPEN = "reopen"
WITHDRAW = "withdraw"

ON_SOURCE = (COMPARE, CLOSE, STOP, REOPEN)
OTHER_PLAYS = (FORM, COPY, DEPLOY)  # site, restore_state and deploy; a failure ends the run


@dataclass(frozen=True)
class Progress:
    """How far a run has come. A stage has passed when it has on each of its hosts."""

    planned: Sequence[str]
    passed: Collection[str] = ()
    begun_earlier: Collection[str] = ()  # by an interrupted run

    @property
    def next_stage(self) -> str:
        """At the end of a run, this is the stage that has failed. Empty if none is left."""
        done = {*self.passed, *OTHER_PLAYS}
        return next((stage for stage in self.planned if stage not in done), "")

    def has_begun(self, stage: str) -> bool:
        return stage in (*self.passed, *self.begun_earlier, self.next_stage)

    def is_due(self, stage: str) -> bool:
        if stage == REOPEN:
            return self._must_revert and self.has_begun(CLOSE)
        if stage == WITHDRAW:
            source_serves = REOPEN in self.passed or not self.has_begun(CLOSE)
            return self._must_revert and self.has_begun(OPEN) and source_serves
        if stage in OTHER_PLAYS:
            return stage in self.planned and self._is_reached(stage)
        return stage == self.next_stage

    def _is_reached(self, stage: str) -> bool:
        earlier = self.planned[: self.planned.index(stage)]
        return self.next_stage not in earlier

    @property
    def _must_revert(self) -> bool:
        """A rollback is never reverted: the operator has given up its source."""
        return OBSERVE in self.planned and OBSERVE not in self.passed
