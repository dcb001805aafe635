# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Counts the restarts of each member that no playbook has made."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass, replace

from aether.cluster.look import Look
from aether.cluster.report import node_id
from aether.saving.versions import Report

from .roster import KeepersWord


@dataclass(frozen=True)
class Process:
    """A node's process, as of its last answer."""

    node_id: str
    was_in_sync: bool
    may_be_stopped: bool  # a playbook has held the lock since that answer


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
            if not report.run:
                continue
            has_restarted = self._runs.get(node, report.run) != report.run
            self._of_services[node] += has_restarted and node not in self._planned
            self._runs[node] = report.run
            if not keepers.is_locked:
                self._planned.discard(node)

    def follow(self, look: Look, keepers: KeepersWord) -> None:
        """Take in the ids of one poll. Each process has its own."""
        if keepers.is_locked:
            processes = self._processes.items()
            self._processes = {node: replace(each, may_be_stopped=True) for node, each in processes}
        for view in look.answering:
            own_id = str(node_id(view))
            is_in_sync = look.members[view.id].in_sync
            previous = self._processes.get(view.id)
            if previous and previous.node_id != own_id:
                self._of_processes[view.id] += _is_unplanned(previous, keepers)
            elif previous:
                is_in_sync = is_in_sync or previous.was_in_sync
            self._processes[view.id] = Process(own_id, is_in_sync, keepers.is_locked)


def _is_unplanned(ended: Process, keepers: KeepersWord) -> bool:
    """Without keepers, only the repeated starts of a playbook can be told: none was in sync."""
    return not ended.may_be_stopped and (ended.was_in_sync or bool(keepers.members))
