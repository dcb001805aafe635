# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Counts the starts and unloads of instances, by what each node says that it has loaded."""

from __future__ import annotations

import time
from collections import Counter
from dataclasses import dataclass

from client import Repeated
from cluster import Cluster
from topics import clock

EVERY = 0.5  # seconds; an instance that lives for less time may be missed


@dataclass(frozen=True)
class Move:
    moment: float
    host: str
    verb: str
    artifact: str

    def __str__(self) -> str:
        return f"{clock(self.moment)} {self.host} {self.verb} {self.artifact}"


class Instances(Repeated):
    """``fewest``: the lowest number of instances that each slice has had.

    ``undrained``: the hosts whose node has stopped with instances.
    """

    def __init__(self, cluster: Cluster):
        super().__init__(list(filter(cluster.lab.pool.powered, cluster.lab.hosts)), EVERY)
        self._lab = cluster.lab
        self.undrained: set[str] = set()
        self._loaded = {host: self._read(host) for host in self.members}
        self.moves: list[Move] = []
        self.fewest = self._count()

    def once(self) -> None:
        for host, before in self._loaded.items():
            now = self._read(host, before)
            self.moves += [Move(time.time(), host, "starts", name) for name in now - before]
            self.moves += [Move(time.time(), host, "unloads", name) for name in before - now]
            self._loaded[host] = now
        self.fewest &= self._count()

    def figures(self) -> dict[str, int]:
        verbs = Counter(move.verb for move in self.moves)
        return {"starts": verbs["starts"], "unloads": verbs["unloads"]}

    def _count(self) -> Counter[str]:
        return Counter(artifact for loaded in self._loaded.values() for artifact in loaded)

    def _read(self, host: str, before: frozenset[str] = frozenset()) -> frozenset[str]:
        """A node that has stopped runs nothing. A slow one counts as unchanged."""
        try:
            return frozenset(self._lab.get(host, "/api/node/slices").get("slices", []))
        except (OSError, ValueError) as error:
            has_stopped = isinstance(getattr(error, "reason", None), ConnectionRefusedError)
            if has_stopped and before:
                self.undrained.add(host)
            return frozenset() if has_stopped else before
