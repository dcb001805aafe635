# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads a member's counters: calls of its slices, and processor time (docs/product.md 8)."""

from __future__ import annotations

import re
import time
from collections import Counter
from collections.abc import Mapping

from ...basics.errors import Data
from ...basics.names import is_artifact
from ...cluster.load.counters import Calls, Counters
from ..client import MAX_ANSWER, Client, Endpoint
from ..reading import NUMBER, Fields, Form, read
from .own_answers import STATUS, member_name, of_node, own_id

NANOSECONDS = 1e9  # of a second
MOST_METHODS = 10_000
LARGEST_LONG = 2**63
# A busy member's nanoseconds pass 2**53 within days.
COUNTER = Form("a counter", (int, float), lambda value: 0 <= value <= LARGEST_LONG)
# The text grows with each management path that was ever requested.
LONGEST_TEXT = 4 * MAX_ANSWER
POOL = re.compile(rb"^jvm_memory_used_bytes\{([^}\n]*)\} (\S{1,40})", re.MULTILINE)
FOR_NEW_OBJECTS = re.compile(rb"Eden|Young")
EXECUTIONS = re.compile(r"exec\|([^|]+)\|([^|]+)\|(?:ok|defect)")

Method = tuple[str, str]  # an artifact, and the name of one of its methods


class CounterReads:
    METRICS = "/api/v1/metrics"
    INVOCATIONS = "/api/v1/invocations/metrics"
    PROMETHEUS = "/api/v1/metrics/prometheus"

    def read_counters(self, client: Client, endpoint: Endpoint) -> Counters:
        """Read the member's own counters. Raises EndpointTrouble."""
        # First, so that a call between the two reads does not count as untimed.
        executions = self.executions(client, endpoint)
        text = client.read(endpoint, self.PROMETHEUS, retries=0, most=LONGEST_TEXT).data
        read_at = time.monotonic()
        invocations = read(client, endpoint, self.INVOCATIONS, retries=0)
        cpu_time = _sample(text, b"process_cpu_time_ns_total")
        return Counters(
            at=read_at,
            calls=calls_by_slice(invocations, executions),
            cpu_seconds=None if cpu_time is None else cpu_time / NANOSECONDS,
            cores=_sample(text, b"system_cpu_count") or None,
            live_heap=_live_heap(text),
        )

    def executions(self, client: Client, endpoint: Endpoint) -> Counter[Method]:
        """Only these counts have the local requests to a route with a parameter in its path."""
        own = own_id(client, endpoint, retries=0)
        values = read(client, endpoint, self.METRICS, retries=0).inner("load").inner(own)
        counts: Counter[Method] = Counter()
        for key in filter(None, map(EXECUTIONS.fullmatch, values.plain)):
            if is_artifact(key[1]):
                counts[key[1], key[2]] += int(values.need(key[0], COUNTER))
        return counts

    def read_load(self, client: Client, endpoint: Endpoint) -> Data:
        """Read the member's own gauges: its host's load average, and its heap with garbage."""
        node = of_node(client, endpoint, STATUS, retries=0).node("nodeId")
        values = read(client, endpoint, self.METRICS, retries=0).inner("load").inner(node)
        gauges = values.pick(NUMBER, cpu="cpu.usage", heap="heap.usage", heap_max="heap.max")
        return {"node": member_name(client, node), **gauges}


def calls_by_slice(invocations: Fields, executions: Mapping[Method, int]) -> dict[str, Calls]:
    """Add up the calls of each slice. Each count of a method misses some, so the higher counts."""
    calls: dict[str, Calls] = {}
    untimed = Counter(executions)
    for method in invocations.objects("snapshots", MOST_METHODS):
        artifact = method.artifact("artifact")
        count = method.whole("count") or 0
        seconds = (method.get("totalDurationNs", COUNTER) or 0) / NANOSECONDS
        calls[artifact] = calls.get(artifact, Calls()) + Calls(count, seconds)
        untimed[artifact, method.text("method")] -= count
    for (artifact, _name), more in untimed.items():
        if more > 0:
            calls[artifact] = calls.get(artifact, Calls()) + Calls(more, untimed=more)
    return calls


def _live_heap(text: bytes) -> float | None:
    """Add up the heap's pools for objects that have survived a collection.

    The JVM's own live size is renewed only when the old generation shrinks, so it misses a leak.
    """
    sizes = [
        _number(size) or 0.0
        for labels, size in POOL.findall(text)
        if b'area="heap"' in labels and not FOR_NEW_OBJECTS.search(labels)
    ]
    return sum(sizes) or _sample(text, b"jvm_gc_live_data_size_bytes") or None


def _sample(text: bytes, name: bytes) -> float | None:
    """Find a metric in Prometheus's text format."""
    line = re.search(rb"^" + name + rb"(?:\{[^}\n]*\})? (\S{1,40})", text, re.MULTILINE)
    return _number(line[1]) if line else None


def _number(word: bytes) -> float | None:
    """A JVM shows -1 or NaN for an unknown value."""
    try:
        value = float(word)
    except ValueError:
        return None
    return value if COUNTER.fits(value) else None
