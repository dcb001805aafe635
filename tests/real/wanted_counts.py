# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""How the wanted count of each slice changes during a measurement, as the leader shows it."""

from __future__ import annotations

import contextlib
import time
from collections.abc import Iterable
from dataclasses import dataclass

from client import Repeated
from cluster import Cluster
from topics import clock

EVERY = 1.0  # seconds; a count that lasts for less time may be missed


@dataclass(frozen=True)
class CountChange:
    moment: float
    artifact: str
    before: int
    after: int

    def __str__(self) -> str:
        return f"{clock(self.moment)} the count of {self.artifact}: {self.before} -> {self.after}"


def lowered_twice(changes: Iterable[CountChange], since: float) -> set[str]:
    """Find the slices whose count fell and rose, and then fell again after the moment ``since``."""
    fallen: set[str] = set()
    risen_again: set[str] = set()
    twice: set[str] = set()
    for change in changes:
        if change.after < change.before:
            if change.artifact in risen_again and change.moment > since:
                twice.add(change.artifact)
            fallen.add(change.artifact)
            risen_again.discard(change.artifact)
        elif change.artifact in fallen:
            risen_again.add(change.artifact)
    return twice


class WantedCounts(Repeated):
    """Collects ``changes`` in the background. Other members may be out of sync."""

    def __init__(self, cluster: Cluster):
        super().__init__((), EVERY)
        self.changes: list[CountChange] = []
        self._lab = cluster.lab
        self._hosts = list(filter(cluster.lab.pool.powered, cluster.lab.hosts))
        self._counts = self._read()

    def once(self) -> None:
        for artifact, count in self._read().items():
            before = self._counts.get(artifact, count)
            if count != before:
                self.changes.append(CountChange(time.time(), artifact, before, count))
            self._counts[artifact] = count

    def _read(self) -> dict[str, int]:
        """Return nothing while no member leads."""
        for host in self._hosts:
            with contextlib.suppress(OSError, ValueError):  # no node runs there
                status = self._lab.get(host, "/api/status")
                if status.get("leader") == status["nodeId"]:
                    self._hosts.sort(key=host.__ne__)  # ask it first next time
                    return counts_in(self._lab.get(host, "/api/slices"))
        return {}


def counts_in(answer: dict) -> dict[str, int]:
    """Return the wanted instances of each slice, without entries of previous versions."""
    return {
        entry["artifact"]: entry["targetInstances"]
        for entry in answer.get("slices", [])
        if entry["artifact"].endswith(f":{entry.get('version')}")
    }
