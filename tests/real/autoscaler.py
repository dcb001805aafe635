# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the product's autoscaler does during a measurement."""

from __future__ import annotations

import contextlib
import time
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime

from client import Repeated
from cluster import Cluster
from topics import clock

EVERY = 5  # seconds


@dataclass(frozen=True, order=True)
class Scaling:
    moment: float
    artifact: str
    is_down: bool

    def __str__(self) -> str:
        direction = "down" if self.is_down else "up"
        return f"{clock(self.moment)} the autoscaler scales {self.artifact} {direction}"


def scalings(cluster: Cluster, since: float) -> Iterator[Scaling]:
    """Yield the changes of counts that the product has made by itself (docs/product.md 6)."""
    path = time.strftime("/api/events?since=%Y-%m-%dT%H:%M:%SZ", time.gmtime(since))
    for host in list(cluster.members.values()):
        events = []
        with contextlib.suppress(OSError, ValueError):  # the member restarts
            events = cluster.lab.get(host, path)
        for event in events:
            if event["type"] in ("SCALE_UP", "SCALE_DOWN") and "trigger" not in event["details"]:
                moment = datetime.fromisoformat(event["timestamp"]).timestamp()
                yield Scaling(moment, event["details"]["artifact"], event["type"] == "SCALE_DOWN")


class Autoscaler(Repeated):
    """Collects ``scalings`` in the background, because a member forgets them when it restarts."""

    def __init__(self, cluster: Cluster):
        super().__init__((), EVERY)
        self.scalings: set[Scaling] = set()
        self._cluster = cluster
        self._since = time.time()

    def once(self) -> None:
        self.scalings = self.scalings | set(scalings(self._cluster, self._since))
