# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The load of the members: their counters, and the means since the previous poll."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from aether.cluster.load.counters import Calls, Counters, Usage, combined, usage_between
from aether.cluster.model import View

from .values import Sample

# Seconds. Over less time, the processor usage would mostly show the poll itself.
SHORTEST_MEAN = 1.0


class Meter:
    """Remembers the counters of one member from poll to poll."""

    def __init__(self) -> None:
        self._previous: Counters | None = None
        self._usage: Usage | None = None

    def usage_until(self, counters: Counters) -> Usage | None:
        """Add a reading. Returns None for the first one, and for the first after a restart."""
        if self._previous is None:
            self._previous = counters
        elif counters.at - self._previous.at >= SHORTEST_MEAN:
            self._usage = usage_between(self._previous, counters)
            self._previous = counters
        return self._usage


def of_counters(
    view: View, counters: Counters, usage: Usage | None, cpu_limit: float | None
) -> Iterator[Sample]:
    """``cpu_limit``: the cores of the node's CPU quota, as its keeper has told them."""
    yield "aether_cpu_seconds_total", counters.cpu_seconds, view.id
    yield "aether_cpu_cores", counters.cores, view.id
    if usage:
        yield "aether_cpu_usage_ratio", combined([usage], cpu_limit).cpu, view.id
        yield "aether_request_latency_seconds", usage.latency, view.id
    # A counter starts at 0, or Prometheus would miss the first calls.
    uncalled = {each.artifact: Calls() for each in view.instances if each.node == view.id}
    for artifact, calls in {**uncalled, **counters.calls}.items():
        labels = (view.id, artifact, artifact.rpartition(":")[0])
        yield "aether_slice_calls_total", calls.count, *labels
        yield "aether_slice_timed_calls_total", calls.timed, *labels
        yield "aether_slice_call_seconds_total", calls.seconds, *labels


def of_gauges(node: str, load: Mapping[str, Any]) -> Iterator[Sample]:
    """Aether's cpu.usage is the host's load average."""
    yield "aether_host_load_ratio", load["cpu"], node
    yield "aether_heap_usage_ratio", load["heap"], node
    yield "aether_heap_max_bytes", load["heap_max"], node
    if load["heap"] and load["heap_max"]:
        yield "aether_heap_used_bytes", load["heap"] * load["heap_max"], node
