# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The calls of a slice include those that Aether counts, but does not time."""

from __future__ import annotations

import time

from ansible_collections.pragmatica.aether.plugins.module_utils.api.management.counters import (
    calls_by_slice,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.api.reading import Fields
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.load.counters import (
    Calls,
    typical_latency,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import (
    capacity_info,
)
from simrc4.meter import Meter
from support.clusters.rc4_members import CART, Members


def test_each_method_has_the_higher_of_its_two_counts():
    timed = [
        {"artifact": CART, "method": "fails", "count": 10, "totalDurationNs": 1e9},
        {"artifact": CART, "method": "forwarded", "count": 10, "totalDurationNs": 1e9},
    ]
    executions = {(CART, "fails"): 4, (CART, "forwarded"): 30, (CART, "local"): 50}
    calls = calls_by_slice(Fields({"snapshots": timed}, "url"), executions)[CART]
    assert (calls.count, calls.timed, calls.latency) == (90, 20, 0.1)


def test_untimed_calls_have_no_latency():
    assert typical_latency([Calls(50, untimed=50)]) is None


def test_capacity_has_the_rate_of_a_route_with_a_parameter(tmp_path, monkeypatch):
    def executed(_meter):
        calls = 1000 * time.monotonic()
        return {f"exec|{CART}|get|ok": 0.9 * calls, f"exec|{CART}|get|defect": 0.1 * calls}

    monkeypatch.setattr(Meter, "gossiped", executed)
    with Members(tmp_path).start_all() as cluster:
        (cart,) = cluster.task(capacity_info, window=2.0)["slices"]
    assert (round(cart["requests"], -2), cart["latency"]) == (3000, None)
