# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Gets the turn for the own member to end: for its cure, or for a stop by hand."""

from __future__ import annotations

import os
import time
from collections.abc import Mapping
from dataclasses import replace

from aether.basics.waiting import Lasting
from aether.cluster.data.copies import Copies
from aether.cluster.members.judgement import NEEDING_A_RESTART
from aether.cluster.members.seats import Seats
from aether.cluster.members.turns import Delay, cure_delay, obstacle_to_end
from aether.cluster.members.verdict import Verdict
from aether.host.notes.locking import is_locked
from aether.host.notes.notes import RUNTIME, STOPPING
from aether.host.system.machine import read_text
from aether.saving.versions import Report

from .host import Host

# Seconds
LONGEST_TURN = 120.0  # a member that does not return must not keep the others from their cures
IS_CURED_AFTER = 180.0
PLAYBOOK = "A playbook works on the cluster."


class Turn:
    def __init__(self, host: Host):
        self._host = host
        self._faulty = Lasting()
        self._well = Lasting()
        self._claims = False
        self._cures = 0
        self._ending = ""  # the process that was allowed to end
        self._is_cure = False
        self._ended_at: float | None = None

    @property
    def is_urgent(self) -> bool:
        """Whether the next poll decides."""
        return self._claims and self._ended_at is None

    def is_wanted(self, verdict: Verdict) -> bool:
        return self.is_urgent or self._is_stopped_by_hand(verdict)

    def while_away(self, verdict: Verdict) -> Verdict:
        """Return the verdict on a process that has ended, or does not answer yet."""
        self._faulty.reset()
        self._well.reset()
        self._note_end()
        if not self._host.run_of_node():
            self._ended_at = None
        self._claims = self._is_returning()
        return Verdict(
            verdict.node_id, damaged=verdict.damaged, claims_turn=self._claims, cures=self._cures
        )

    def decide(
        self, verdict: Verdict, seats: Seats, copies: Copies, reports: Mapping[str, Report]
    ) -> Verdict:
        """Add to a verdict whether its process may end. ``reports``: of the other keepers."""
        if verdict.node_id != self._ending:
            self._note_end()
        needs_cure = not verdict.faults.keys().isdisjoint(NEEDING_A_RESTART)
        if self._well.has_lasted(not needs_cure, IS_CURED_AFTER):
            self._cures = 0
        is_due = self._faulty.has_lasted(needs_cure, cure_delay(self._cures))
        if verdict.is_whole or needs_cure:
            self._ended_at = None
        obstacle = None
        may_end = False
        if is_due or self._is_stopped_by_hand(verdict):
            obstacle = self._obstacle(verdict, seats, copies, reports)
            may_end = self._claims and not obstacle
            self._claims = not obstacle or (self._claims and obstacle.keeps_claim)
        else:
            self._claims = self._is_returning()
        if may_end:
            self._ending = verdict.node_id
            self._is_cure = is_due
        return replace(
            verdict,
            claims_turn=self._claims,
            may_end=may_end,
            obstacle=obstacle.reason if obstacle else "",
            will_pass=_will_pass(self._host.me, seats, reports, obstacle),
            cures=self._cures,
        )

    def _obstacle(
        self, verdict: Verdict, seats: Seats, copies: Copies, reports: Mapping[str, Report]
    ) -> Delay | None:
        host = self._host
        is_locked_elsewhere = any(report.is_locked for report in reports.values())
        if is_locked_elsewhere or is_locked(host.config.lock) or host.launcher.is_held():
            return Delay(PLAYBOOK)
        others = {member: report.verdict for member, report in reports.items() if report.verdict}
        return obstacle_to_end(host.me, verdict.node_id, seats, copies, others)

    def _is_stopped_by_hand(self, verdict: Verdict) -> bool:
        path = os.path.join(RUNTIME % self._host.config.service, STOPPING)
        return bool(verdict.node_id) and read_text(path) == verdict.node_id

    def _note_end(self) -> None:
        if self._ending:
            self._cures += self._is_cure
            self._ended_at = time.monotonic()
            self._ending = ""

    def _is_returning(self) -> bool:
        return self._ended_at is not None and time.monotonic() - self._ended_at < LONGEST_TURN


def _will_pass(
    me: str, seats: Seats, reports: Mapping[str, Report], obstacle: Delay | None
) -> bool:
    """Waiting helps only while the service of each other member runs, and no playbook does."""
    running = {member for member, report in reports.items() if report.run}
    do_all_run = {me, *running}.issuperset(seats.look.ids)
    return not obstacle or (do_all_run and bool(seats.voters) and obstacle.reason != PLAYBOOK)
