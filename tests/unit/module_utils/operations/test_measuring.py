# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What capacity, aether_info and the plan measure of a known load, and what they advise."""

from __future__ import annotations

import threading
import time

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    blueprint,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.plan import (
    plan_info,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import (
    capacity_info,
    info,
)
from support.clusters.fakes import host, run
from support.hosts.watching_shop import CART, shop

pytestmark = pytest.mark.lengthy


class Measured:
    def __init__(self, cluster):
        self.cluster = cluster
        self.serving = cluster.serving
        self.set = cluster.set

    def hosts(self, cpu):
        machine = {"cores": 2, "memory_mb": 4096, "cpu": cpu, "load": 3.0}
        return [host(self.cluster, node, machine=machine, active=True) for node in self.cluster.ids]

    def capacity(self, meanwhile=lambda: None, **options):
        timer = threading.Timer(1.7, meanwhile)
        timer.start()
        result = run(capacity_info, self.cluster, window=3.5, **options)
        timer.join()
        return result

    def refusals(self, host_cpu):
        options = {"change": "restart", "hosts": self.hosts(host_cpu), "on_refusal": "report"}
        return run(plan_info, self.cluster, **options)["plan"]["refusals"]


@pytest.fixture
def three(tmp_path):
    with shop(tmp_path, cpu=0.03) as cluster:
        yield Measured(cluster)


@pytest.fixture
def five(tmp_path):
    with shop(tmp_path, size=5, cpu=0.03) as cluster:
        yield Measured(cluster)


def findings(result):
    return {finding["code"]: finding["sentence"] for finding in result["advice"]["findings"]}


def test_the_past_does_not_hide_a_slow_database(three):
    three.set(requests=10_000, request_latency=7)
    time.sleep(1)
    three.set(requests=10, request_latency=201)
    result = three.capacity()
    assert result["members"][0]["requests"] == pytest.approx(10, rel=0.05)
    assert result["slices"][0]["requests"] == pytest.approx(30, rel=0.05)
    assert result["slices"][0]["latency"] == result["members"][0]["latency"] == 201
    assert "Earlier calls took 7 ms" in findings(result)["latency"]
    assert "database and other services" in findings(result)["latency"]
    assert result["advice"]["plays"] == [
        "add_node",
        f"scale_slices -e aether_artifact={CART} -e aether_instances=5",
    ]


@pytest.mark.parametrize(("before", "after", "codes"), [(100, 150, ["latency"]), (2, 12, [])])
def test_latency_rises_within_the_window_above_a_floor(three, before, after, codes):
    three.set(requests=10, request_latency=before)
    result = three.capacity(lambda: three.set(request_latency=after))
    assert result["slices"][0]["latency_rise"] == after - before
    assert list(findings(result)) == codes


def test_a_full_queue_on_idle_processors_gets_the_free_members(five):
    five.set(requests=40 / 3, request_latency=1470)
    time.sleep(1)
    result = five.capacity(command="ansible-playbook -i shop.yml")
    assert (result["advice"]["action"], result["advice"]["nodes"]) == ("scale_out", 5)
    assert list(findings(result)) == ["slow_slice"]
    (command,) = [line for line in result["table"] if "-i shop.yml pragmatica.aether." in line]
    given = dict(option.split("=") for option in command.split(" -e aether_")[1:])
    run(blueprint, five.cluster, artifact=given["artifact"], instances=int(given["instances"]))
    assert len(five.serving()) == 5
    five.set(requests=8, request_latency=105)
    assert five.capacity()["advice"]["action"] == "hold"


def test_a_slow_slice_with_few_calls_has_no_queue(three):
    three.set(requests=1, request_latency=900)
    assert findings(three.capacity()) == {}


def test_two_busy_members_beside_three_idle_ones(five):
    five.set(cpu=0.0)
    five.set(*five.serving()[:2], cpu=0.72)
    assert five.capacity()["advice"]["instances"] == {CART: 5}
    run(blueprint, five.cluster, artifact=CART, instances=5)
    assert five.capacity()["advice"]["sentence"].startswith("Spread the load from")


def test_a_forwarded_request_counts_once_where_it_is_served(five):
    def send():
        for node in 7 * five.cluster.ids:
            assert five.cluster.request(node, "GET", "/cart", application=True).status == 200

    result = five.capacity(send)
    assert result["slices"][0]["requests"] == pytest.approx(10, rel=0.05)
    assert [m["node"] for m in result["members"] if m["latency"] is not None] == five.serving()


def test_idle_nodes_on_busy_hosts(three):
    three.set(other_cpu=0.97, garbage=0.7)
    result = three.capacity(hosts=three.hosts(1.0))
    assert {(m["cpu"], m["host_cpu"], m["heap"]) for m in result["members"]} == {(0.03, 1.0, 0.25)}
    assert (result["advice"]["action"], list(findings(result))) == ("hold", ["host_busy"])
    assert "Other processes than the nodes use 97 %" in three.refusals(1.0)[0]["sentence"]
    assert three.refusals(0.7) == []
    assert three.capacity(hosts=three.hosts(0.1))["table"][-1].startswith("- note: The load")


def test_a_short_peak_refuses_no_plan(three):
    three.set(cpu=0.8)
    assert [refusal["code"] for refusal in three.refusals(0.8)] == ["overload"]
    threading.Timer(3, three.set, kwargs={"cpu": 0.1}).start()
    assert three.refusals(0.8) == []


@pytest.mark.parametrize("allow_overload", [True, False])
def test_a_plan_measures_only_if_the_load_can_refuse_it(three, allow_overload):
    options = {"change": "restart", "hosts": three.hosts(0.1), "allow_overload": allow_overload}
    began = time.monotonic()
    run(plan_info, three.cluster, **options)
    assert (time.monotonic() - began < 1) == allow_overload


def test_info_measures_only_for_its_metrics(three):
    three.set(cpu=0.5, other_cpu=0.5, garbage=0.7, requests=100, request_latency=30)
    began = time.monotonic()
    run(info, three.cluster, compare=True)
    assert time.monotonic() - began < 0.5
    first = run(info, three.cluster, query="metrics[0]")["answer"]
    measured = [first[name] for name in ("cpu", "heap", "requests", "latency")]
    assert measured == pytest.approx([0.5, 0.25, 100, 30], rel=0.02)
    with pytest.raises(AetherError, match="is false"):
        run(info, three.cluster, wait_for=["length(metrics[?cpu > `0.3`]) == `0`"], timeout=0.5)
