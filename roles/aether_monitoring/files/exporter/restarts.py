# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Counts the restarts of each member that no playbook has made."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass, replace

from aether.basics.release import RC4
from aether.cluster.look import Look
from aether.saving.versions import Report

from .roster import KeepersWord

SLACK = 2.0  # seconds; an uptime is rounded down, and arrives late


@dataclass(frozen=True)
class Process:
    """A node's process, as of its last answer."""

    uptime: float
    seen_at: float  # by the monotonic clock
    was_in_sync: bool
    may_be_stopped: bool  # a playbook has held the lock since that answer
    node_id: str  # empty unless each process has its own

    def has_ended(self, node_id: str, uptime: float, now: float) -> bool:
        """In a crash loop, each poll may meet another process of a higher age."""
        if node_id:
            return node_id != self.node_id
        return uptime < self.uptime or uptime + SLACK < now - self.seen_at


class Restarts:
    """Counts twice: a poll misses a process that ends before it answers, and keepers may lack."""

    def __init__(self) -> None:
        self._of_processes: Counter[str] = Counter()
        self._of_services: Counter[str] = Counter()
        self._processes: dict[str, Process] = {}
        self._runs: dict[str, str] = {}  # systemd's id of each service's last start
        self._planned: set[str] = set()  # a playbook has held the lock since that was told

    @property
    def counts(self) -> Counter[str]:
        """The higher count of each member, since the exporter started."""
        return self._of_processes | self._of_services

    def follow_services(self, reports: Mapping[str, Report], keepers: KeepersWord) -> None:
        """Take in the starts of the nodes' services, as the keepers of one poll tell them."""
        if keepers.is_locked:
            self._planned.update(self._runs, reports)
        for node, report in reports.items():
            if report.generation != RC4 or not report.run:
                continue
            has_restarted = self._runs.get(node, report.run) != report.run
            self._of_services[node] += has_restarted and node not in self._planned
            self._runs[node] = report.run
            if not keepers.is_locked:
                self._planned.discard(node)

    def follow(self, look: Look, keepers: KeepersWord, now: float) -> None:
        """Take in one poll that began at ``now``."""
        if keepers.is_locked:
            processes = self._processes.items()
            self._processes = {node: replace(each, may_be_stopped=True) for node, each in processes}
        for view in look.answering:
            node_id = view.processes.own if view.processes else ""
            if view.uptime is None and not node_id:  # a joiner without a seat may show only its id
                continue
            uptime = view.uptime or 0
            is_in_sync = look.members[view.id].in_sync
            previous = self._processes.get(view.id)
            if previous and previous.has_ended(node_id, uptime, now):
                self._of_processes[view.id] += _is_unplanned(previous, keepers)
            elif previous:
                is_in_sync = is_in_sync or previous.was_in_sync
            self._processes[view.id] = Process(uptime, now, is_in_sync, keepers.is_locked, node_id)


def _is_unplanned(ended: Process, keepers: KeepersWord) -> bool:
    """Without keepers, only the repeated starts of a playbook can be told: none was in sync."""
    return not ended.may_be_stopped and (ended.was_in_sync or bool(keepers.members))
