# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What aether_info gathers, answers and waits for; errors in expressions show where they are."""

from __future__ import annotations


import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.api.client import EndpointTrouble
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.dialect.api import v1
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import info
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.query import Query
from support.clusters.fakes import run
from hypothesis import given, settings
from hypothesis import strategies as st
from simnode.testing import SimCluster

pytestmark = pytest.mark.usefixtures("quick")

CART = "org.example:cart:1.0.0"


@pytest.fixture(scope="module")
def three():
    with SimCluster(3) as cluster:
        cluster.start_all()
        cluster.request("POST", "n1", "/api/blueprint", 'id = "org.example:shop:1.0.0"\n[[slices]]\nartifact = "%s"\ninstances = 2\n' % CART)
        cluster.wait(lambda: all(sum(i["state"] == "ACTIVE" for s in cluster.get(n, "/api/slices").get("slices", []) for i in s["instances"]) == 2 for n in cluster.ids), "slices")
        yield cluster


def refused(cluster, **options):
    with pytest.raises(AetherError) as caught:
        run(info, cluster, **options)
    return caught.value


def test_all_that_can_be_gathered_is_one_document(three):
    result = run(info, three, gather=["all"])
    document = result["document"]
    assert set(info.SUBSETS) < set(document) and result["troubles"] == [] and document["leader"] == "n1" and document["can_lose"] == 1
    assert document["blueprints"] == [{"id": "org.example:shop:1.0.0", "slices": [{"artifact": CART, "instances": 2, "dependency": False}]}]
    assert document["lifecycle"] == [{"node": n, "state": "ON_DUTY"} for n in three.ids]
    (cart,) = document["slices"]
    assert (cart["name"], cart["wanted"], cart["active"], cart["settled"], len(cart["instances"])) == ("cart", 2, 2, True, 2)
    assert [m["node"] for m in document["metrics"]] == three.ids and all(0 <= m["cpu"] <= 1 for m in document["metrics"])
    assert {"metric": "cpu.usage", "warning": 0.7, "critical": 0.9} in document["thresholds"] and document["alerts"] == {"active": [], "history": []}
    assert [c["node"] for c in document["certificate"]] == three.ids and document["certificate"][0] == {"node": "n1", "renewal": "NOT_CONFIGURED", "expires_at": None, "seconds_left": None, "last_renewal": None}
    assert any(e["type"] == "BLUEPRINT_DEPLOYED" for e in document["events"]) and document["deployments"] == []
    assert result["slice_table"][1].startswith(CART) and result["imbalance"] == []


def test_only_what_is_asked_for_is_gathered_and_what_an_expression_names(three):
    assert set(run(info, three)["document"]) & set(info.SUBSETS) == {"members", "lifecycle", "slices"}
    result = run(info, three, gather=[], query="metrics[?cpu < `0.9`].node")
    assert set(result["document"]) & set(info.SUBSETS) == {"metrics"} and result["answer"] == ["n1", "n2", "n3"]
    assert "own_certificates" in run(info, three, query="own_certificates[0].seconds_left")["document"]
    assert run(info, three, query="slices[?name == 'cart'] | [0].instances[].node")["answer"] and "answer" not in run(info, three)


def test_waiting_for_what_becomes_true(three):
    scaled = []

    def scale(_sentence):
        """After the first poll: that is when a wait says what is not true yet."""
        if not scaled:
            scaled.append(three.post("n2", "/api/scale", {"artifact": CART, "instances": 3}))

    try:
        result = run(info, three, progress=scale, wait_for=["slices[?name == 'cart'] | [0].active == `3`", "settled"], timeout=30.0)
        assert scaled and result["waited"]["polls"] > 1 and result["document"]["settled"]
    finally:
        three.post("n2", "/api/scale", {"artifact": CART, "instances": 2})


def test_the_deadline_says_what_is_not_true(three):
    error = refused(three, wait_for=["majority", "leader == 'n9'"], timeout=0.3)
    assert error.kind == "not_met" and error.data["last"] == ["leader == 'n9' is false"] and "leader == 'n9'" in error.message and error.data["result"]["table"]


@pytest.mark.parametrize("expression,position,part", [
    ("members[?ready", 14, "Incomplete expression"), ("members[*].#id", 11, "Unknown token #"), ("", 0, "cannot be empty"),
    ("size(members) > `2`", 0, "Unknown function: size()"), ("leader != 'x' && abs(leader) > `0`", 0, "abs(), invalid type for value: n1"),
    ("members[?id > `1`].id", 0, "not supported"), ("members[::0]", 0, "step cannot be zero"), ("merge(@, leader_of) == `1`", 0, "NoneType"),
])
def test_an_error_in_an_expression_says_what_and_where(three, expression, position, part):
    error = refused(three, query=expression)
    assert error.kind == "bad_input" and part in error.message and expression in error.message and error.data["position"] == position


@pytest.mark.parametrize("condition", ["members", "leader", "nothing", "can_lose"])
def test_a_condition_that_is_not_true_or_false_is_an_error(three, condition):
    error = refused(three, wait_for=[condition], timeout=0.3)
    assert error.kind == "bad_input" and "must be true or false" in error.message and condition in error.message


def test_a_condition_that_trips_over_what_could_not_be_read_waits_for_it(three, monkeypatch):
    who, read = v1.TELLS["alerts"]
    left = [2 * len(three.ids)]  # each poll asks the next member where one cannot tell

    def broken(asker, endpoint):
        left[0] -= 1
        if left[0] >= 0:
            raise EndpointTrouble("error", "not now")
        return read(asker, endpoint)

    monkeypatch.setitem(v1.TELLS, "alerts", (who, broken))
    result = run(info, three, wait_for=["length(alerts.active) == `0`"], timeout=10.0)
    assert result["waited"]["polls"] >= 3 and result["troubles"] == []
    left[0] = 1000
    error = refused(three, wait_for=["length(alerts.active) == `0`"], timeout=0.3)
    assert error.kind == "not_met" and "`0` is false" in error.message and "alerts could not be read: not now" in error.message
    assert "Unknown function: size()" in refused(three, wait_for=["size(alerts) == `0`"], timeout=5.0).message
    assert "Incomplete expression" in refused(three, wait_for=["alerts ||"], timeout=5.0).message


@given(st.text(alphabet="ab'`\"[](){}*&|!=<>.,:@?-01 \\\\", max_size=14) | st.recursive(
    st.sampled_from(["a", "b.c", "`1`", "'x'", "@", "*", "[0]", "[::0]", "a[*]"]),
    lambda e: st.builds("{}({}, {})".format, st.sampled_from(["merge", "max_by", "contains", "join"]), e, e)
    | st.builds("{} {} {}".format, e, st.sampled_from(["<", ">=", "==", "&&", "||", "|"]), e) | st.builds("a[?{}]".format, e), max_leaves=4,
))
@settings(max_examples=200, deadline=None)
def test_no_expression_makes_it_fall_over(expression):
    try:
        Query(expression, "query").ask({"a": [{"b": 1}, {"b": "x"}], "b": {"c": None}})
    except AetherError as error:
        assert error.kind == "bad_input"


def test_an_unwell_cluster_is_told_and_waited_for():
    with SimCluster(3, time_factor=0.005) as cluster:
        cluster.start_all()
        cluster.kill("n2")
        cluster.kill("n3")
        cluster.wait(lambda: cluster.request("GET", "n1", "/health/ready")[0] == 503, "n1 to notice", seconds=10)
        result = run(info, cluster, gather=["all"])
        assert not result["majority"] and result["document"]["slices"] is None and result["document"]["metrics"]
        assert "length(), invalid type for value: None" in refused(cluster, query="length(slices)").message and run(info, cluster, query="length(not_null(slices, `[]`))")["answer"] == 0
        error = refused(cluster, wait_for=["majority"], timeout=0.3)
        assert error.kind == "not_met"
        cluster.kill("n1")
        nobody = run(info, cluster, gather=["all"])
        assert nobody["document"]["metrics"] is None and any("No member answers" in t for t in nobody["troubles"])


def test_what_a_dialect_does_not_tell_is_null_and_said():
    with SimCluster(3, api="runbook") as cluster:
        cluster.start_all()
        result = run(info, cluster, gather=["all"])
        assert [m["node"] for m in result["document"]["metrics"]] == cluster.ids and result["document"]["metrics"][0]["cpu"] == 0.12
        assert result["document"]["thresholds"] is None and any("does not show thresholds" in t for t in result["troubles"])
        assert "does not show alerts" in refused(cluster, wait_for=["length(alerts.active) == `0`"], timeout=0.2).message


def test_slices_that_should_run_and_do_not_are_named_with_the_reason():
    """One blueprint that the product has removed, and one whose slice it still tries to start."""
    text = 'id = "org.example:%s:1.0.0"\n[[slices]]\nartifact = "org.example:%s:1.0.0"\n'
    with SimCluster(3, slice_fail="cart", slice_retry="pay") as cluster:
        cluster.start_all()
        cluster.request("POST", "n1", "/api/blueprint", text % ("shop", "cart"))
        cluster.wait(lambda: cluster.get("n1", "/api/blueprints") == {}, "the blueprint to be removed")
        cluster.request("POST", "n2", "/api/blueprint", text % ("bank", "pay"))
        cluster.wait(lambda: any("pay:1.0.0 failed" in e["summary"] for e in cluster.get("n1", "/api/events")), "a failure")
        while "pay:1.0.0 has 0 of 1 instances active" not in (lines := "\n".join((result := run(info, cluster))["table"])):
            pass  # one that is just being tried has an instance
    lines = " ".join(lines.split())  # sentences are wrapped
    assert [(b["id"], b["artifact"]) for b in result["removed_blueprints"]] == [("org.example:shop:1.0.0", CART)]
    assert "has removed org.example:shop:1.0.0 with all its slices: %s does not start on n" % CART in lines
    assert "IllegalStateException: Slice activation failed" in lines and "pragmatica.aether.scale_slices -e aether_blueprint=FILE" in lines


def test_status_names_workers(monkeypatch):
    """Nodes of which the members say that. A member is only asked if one is not healthy."""
    monkeypatch.setitem(v1.TELLS, "workers", ("cluster", lambda _client, _endpoint: ["n3"]))
    with SimCluster(3) as cluster:
        cluster.start_all()
        assert run(info, cluster)["attention"] == []
        cluster.kill("n3")
        (entry,) = run(info, cluster)["attention"]
    assert entry["play"] == "site" and "n3 is a worker and no member" in entry["sentence"]
