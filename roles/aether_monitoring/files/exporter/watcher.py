# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Asks all members when the metrics are wanted, and exports those of the side with the traffic.

With a timer of its own, its numbers could be two intervals old.
"""

from __future__ import annotations

import threading
import time
from collections import defaultdict
from collections.abc import Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from typing import Any

from prometheus_client.core import CounterMetricFamily, GaugeMetricFamily

from .metrics import COUNTERS, METRICS
from .side import Observation, Side
from .traffic import sides_with_traffic
from .values import Sample, Samples


@dataclass
class Polls:
    """The exporter's own counters, for one value of the label ``cluster``."""

    count: int = 0
    failures: int = 0
    last_success: float | None = None

    def add(self, has_failed: bool, seconds: float) -> Samples:
        """Count a poll, and return the new samples."""
        self.count += 1
        if has_failed:
            self.failures += 1
        else:
            self.last_success = time.time()
        return [
            ("aether_exporter_observation_seconds", seconds),
            ("aether_exporter_last_success_timestamp_seconds", self.last_success),
            ("aether_exporter_observations_total", self.count),
            ("aether_exporter_failures_total", self.failures),
        ]


class Watcher:
    """A collector of the client library of Prometheus, for one cluster or a blue-green pair.

    ``config``: ``cluster``, the label of all metrics; ``timeout``; what ``Side`` needs, with its
    inventory ``group``; ``other_sides``, the same of further clusters; ``watched_elsewhere``, the
    groups that other monitoring hosts watch.

    The label stays with the traffic, so that dashboards and alerts outlast a switchover. A side
    without traffic has no metrics of its members, so no alert fires for it.
    """

    def __init__(self, config: Mapping[str, Any]):
        self._cluster = config["cluster"]
        self.sides = {
            side.get("group", ""): Side(side, config["timeout"])
            for side in (config, *config.get("other_sides", ()))
        }
        self._watched = {*self.sides, *config.get("watched_elsewhere", ())}
        self._with_traffic = list(self.sides)[:1]
        self._polls: dict[str, Polls] = defaultdict(Polls)
        self._lock = threading.Lock()
        self._ended = 0.0
        self._metrics: list[Any] = []

    def collect(self) -> list[Any]:
        """Who asks while the members are asked shares the result."""
        asked = time.monotonic()
        with self._lock:
            if self._ended < asked:
                self._metrics = _families(self._measure())
                self._ended = time.monotonic()
            return self._metrics

    def _measure(self) -> dict[str, Samples]:
        """Return the samples by their label ``cluster``."""
        start = time.monotonic()
        with ThreadPoolExecutor(max_workers=len(self.sides)) as pool:
            seen = dict(zip(self.sides, pool.map(Side.observe, self.sides.values())))
        seconds = time.monotonic() - start
        notes = {group: observation.note for group, observation in seen.items()}
        self._with_traffic = sides_with_traffic(notes, self._with_traffic)
        samples = {}
        for position, group in enumerate(self._with_traffic):
            label = f"{self._cluster}-{group}" if position else self._cluster
            polls = self._polls[label].add(not seen[group].is_answered, seconds)
            samples[label] = [*seen[group].samples, *polls]
        if not self._with_traffic:
            polls = self._polls[self._cluster].add(False, seconds)
            samples[self._cluster] = [*self._without_traffic(seen), *polls]
        if len(seen) > 1 or not self._with_traffic:
            samples[self._cluster] += self._of_sides(seen)
        return samples

    def _without_traffic(self, seen: Mapping[str, Observation]) -> Iterator[Sample]:
        notes = [observation.note for observation in seen.values() if observation.note]
        if all(note.is_stopped for note in notes):
            yield "aether_cluster_stopped", True
        for group in sorted({note.other for note in notes if note.other} - self._watched):
            yield "aether_side_unwatched", True, group

    def _of_sides(self, seen: Mapping[str, Observation]) -> Iterator[Sample]:
        for group, observation in seen.items():
            yield "aether_side_has_traffic", group in self._with_traffic, group
            yield "aether_side_healthy_members", observation.healthy_members, group


def _families(samples_by_cluster: Mapping[str, Samples]) -> list[Any]:
    kinds = ((GaugeMetricFamily, METRICS), (CounterMetricFamily, COUNTERS))
    families = {
        name: kind(name, text, labels=("cluster", *labels))
        for kind, metrics in kinds
        for name, (text, labels) in metrics.items()
    }
    for cluster, samples in samples_by_cluster.items():
        for name, value, *labels in samples:
            if value is not None:
                families[name].add_metric((cluster, *labels), float(value))
    return list(families.values())
