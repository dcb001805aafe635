# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Counters in the forms that real nodes answer, and the load that follows from them."""

from __future__ import annotations

import httpx
import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.api.client import Client
from ansible_collections.pragmatica.aether.plugins.module_utils.api.endpoints import parse_endpoints
from ansible_collections.pragmatica.aether.plugins.module_utils.api.management.api import API
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.load.counters import (
    Calls,
    Counters,
    latency_rise,
    usage_between,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.load.member_load import (
    Machine,
    Reading,
    in_window,
)

WORK = "org.example:work:1.0.0"
OF_A_JVM = """\
jvm_gc_live_data_size_bytes 0.0
jvm_memory_used_bytes{area="heap",id="G1 Eden Space"} 1.3631488E7
jvm_memory_used_bytes{area="heap",id="G1 Old Gen"} 4.1849664E7
jvm_memory_used_bytes{area="heap",id="G1 Survivor Space"} 1412128.0
jvm_memory_used_bytes{area="nonheap",id="Metaspace"} 5.0E7
# TYPE process_cpu_time_ns_total counter
process_cpu_time_ns_total 1.321E10
system_cpu_count 2.0
"""


def read(text, invocations):
    def answer(request):
        if request.url.path == API.PROMETHEUS:
            return httpx.Response(200, text=text)
        return httpx.Response(200, json={"nodeId": "n1-1", **invocations})

    endpoints = parse_endpoints(["n1=http://n1:8080"])
    return API.read_counters(Client(endpoints, transport=httpx.MockTransport(answer)), endpoints[0])


def reading(at, calls, cpu_seconds):
    return Reading(Counters(at, {WORK: Calls(calls, calls / 10)}, cpu_seconds, cores=2))


def test_methods_add_up_also_after_months():
    method = {"artifact": WORK, "count": 10**9, "totalDurationNs": 10**17}
    counters = read(OF_A_JVM, {"snapshots": [method, method]})
    assert counters.calls == {WORK: Calls(2 * 10**9, 2e8)}
    assert (counters.cpu_seconds, counters.cores, counters.live_heap) == (13.21, 2, 43_261_792)


@pytest.mark.parametrize("value", ["NaN", "-1.0", "+Inf", "1e999", "many", ""])
def test_an_unknown_value_is_left_out(value):
    counters = read(f"process_cpu_time_ns_total {value}\nsystem_cpu_count {value}\n", {})
    assert counters == Counters(counters.at, calls={})


def test_the_period_of_a_restart_is_left_out():
    readings = [reading(0, 900, 50), reading(1, 910, 51), reading(9, 3, 8), reading(10, 13, 9)]
    load = in_window("n1", readings)
    assert (load.requests, load.latency, load.cpu) == pytest.approx((10, 100, 0.5))


def test_a_limit_counts_with_its_fraction():
    readings = [reading(0, 0, 0), reading(10, 0, 12)]
    assert in_window("n1", readings, Machine(2, 4096, cpu_limit=1.2)).cpu == 1


def test_a_member_that_is_silent_half_of_the_time_is_not_measured():
    readings = [reading(0, 0, 0), reading(1, 0, 1), Reading(trouble="gone")]
    assert in_window("n1", readings).cpu == 0.5
    assert in_window("n1", [*readings, Reading(trouble="gone")]).trouble == "gone"


def test_one_pause_or_a_few_calls_are_no_rise():
    assert latency_rise([*[Calls(10, 1.0)] * 6, Calls(10, 9.0)]) == 0
    assert latency_rise([Calls(1, 0.1), Calls(1, 5.0)]) is None


def test_the_processor_time_shows_the_restart_of_a_member_without_calls():
    before = Counters(at=1.0, calls={}, cpu_seconds=90.0, cores=2)
    after = Counters(at=9.0, calls={}, cpu_seconds=3.0, cores=2)
    assert usage_between(before, after) is None
