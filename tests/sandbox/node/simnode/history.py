# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""GET /api/metrics/history: samples of the members' load, dated by the member that answers.

Those of the others come with the leader's ping. A follower takes its own only for some requests.
"""

from __future__ import annotations

from collections import defaultdict, deque
from typing import Any

SAMPLING = ("/api/health", "/api/nodes", "/api/metrics", "/api/node-metrics")
PING = 1.0  # seconds
KEPT = 5  # samples of each member; the product keeps all of the range


class History:
    def __init__(self, node):
        self.node = node
        self._samples: dict[str, deque] = defaultdict(lambda: deque(maxlen=KEPT))
        self._next_ping = 0.0

    def take_own(self) -> None:
        self._add(self.node.id, self.node.load())

    def take_ping(self) -> None:
        node = self.node
        leader = node.leader()
        if leader is None or node.now() < self._next_ping:
            return
        self._next_ping = node.now() + node.t(PING)
        for peer, link in node.links.items():
            self._add(peer, link.load)
        if leader == node.id:
            self.take_own()

    def shown(self, time_range: str) -> dict[str, Any]:
        nodes = {member: list(samples) for member, samples in self._samples.items()}
        return {"timeRange": time_range, "nodes": nodes}

    def _add(self, member: str, metrics: dict[str, float]) -> None:
        self._samples[member].append({"metrics": metrics, "timestamp": self.node.wall_ms()})
