# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What aether_info gathers, answers and waits for; errors in expressions show where they are."""

from __future__ import annotations


import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.api.client import EndpointTrouble
from ansible_collections.pragmatica.aether.plugins.module_utils.api.management.api import API
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import info
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.query import Query
from support.clusters.fakes import run
from hypothesis import given, settings
from hypothesis import strategies as st
from support.hosts.watching_shop import CART, shop

pytestmark = pytest.mark.usefixtures("quick")



@pytest.fixture(scope="module")
def three(tmp_path_factory):
    with shop(tmp_path_factory.mktemp("shop")) as cluster:
        yield cluster


def refused(cluster, **options):
    with pytest.raises(AetherError) as caught:
        run(info, cluster, **options)
    return caught.value


def test_all_that_can_be_gathered_is_one_document(three):
    result = run(info, three, gather=["all"])
    document = result["document"]
    assert set(info.SUBSETS) < set(document)
    assert [trouble.split()[0] for trouble in result["troubles"]] == ["deployments"]  # not simulated
    assert document["leader"] == "n1" and document["can_lose"] == 1
    assert document["blueprints"] == [{"id": "org.example:shop:1.0.0", "slices": [{"artifact": CART, "instances": 3, "dependency": False}]}]
    assert document["lifecycle"] == [{"node": n, "state": "ON_DUTY"} for n in three.ids]
    (cart,) = document["slices"]
    assert (cart["name"], cart["wanted"], cart["active"], cart["settled"], len(cart["instances"])) == ("cart", 3, 3, True, 3)
    assert [m["node"] for m in document["metrics"]] == three.ids and all(0 <= m["cpu"] <= 1 for m in document["metrics"])
    assert {"metric": "cpu.usage", "warning": 0.7, "critical": 0.9} in document["thresholds"] and document["alerts"] == {"active": [], "history": []}
    assert [c["node"] for c in document["certificate"]] == three.ids and document["certificate"][0] == {"node": "n1", "renewal": "NOT_CONFIGURED", "expires_at": None, "seconds_left": None, "last_renewal": None}
    assert isinstance(document["events"], list)
    assert result["slice_table"][1].startswith(CART) and result["imbalance"] == []


def test_only_what_is_asked_for_is_gathered_and_what_an_expression_names(three):
    assert set(run(info, three)["document"]) & set(info.SUBSETS) == {"members", "lifecycle", "slices"}
    result = run(info, three, gather=[], query="metrics[?cpu < `0.9`].node")
    assert set(result["document"]) & set(info.SUBSETS) == {"metrics"} and result["answer"] == ["n1", "n2", "n3"]
    assert "own_certificates" in run(info, three, query="own_certificates[0].seconds_left")["document"]
    assert run(info, three, query="slices[?name == 'cart'] | [0].instances[].node")["answer"] and "answer" not in run(info, three)


def test_waiting_for_what_becomes_true(tmp_path):
    with shop(tmp_path, size=5, slice_delay=20) as cluster:
        cluster.post("/scale", {"artifact": CART, "instances": 4})
        result = run(info, cluster, wait_for=["slices[0].active == `4`", "settled"], timeout=30.0)
    assert result["waited"]["polls"] > 1 and result["document"]["settled"]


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
    read = API.TELLS["alerts"]
    left = [2 * len(three.ids)]  # each poll asks the next member where one cannot tell

    def broken(asker, endpoint):
        left[0] -= 1
        if left[0] >= 0:
            raise EndpointTrouble("error", "not now")
        return read(asker, endpoint)

    monkeypatch.setitem(API.TELLS, "alerts", broken)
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
    with shop(time_factor=1.0) as cluster:
        cluster.kill("n2")
        cluster.kill("n3")
        result = run(info, cluster, gather=["all"])
        assert not result["majority"] and result["document"]["slices"] is None and result["document"]["metrics"]
        assert "length(), invalid type for value: None" in refused(cluster, query="length(slices)").message and run(info, cluster, query="length(not_null(slices, `[]`))")["answer"] == 0
        error = refused(cluster, wait_for=["majority"], timeout=0.3)
        assert error.kind == "not_met"
        cluster.kill("n1")
        nobody = run(info, cluster, gather=["all"])
        assert nobody["document"]["metrics"] is None and any("No member answers" in t for t in nobody["troubles"])


def test_a_removed_blueprint_is_named_with_the_reason(tmp_path):
    with shop(slice_fail="cart", leader_owns_events=True) as cluster:
        cluster.apply(tmp_path)
        cluster.until(lambda: not cluster.get("n1", "/blueprints"))
        result = run(info, cluster)
    (removed,) = result["removed_blueprints"]
    assert (removed["id"], removed["artifact"]) == ("org.example:shop:1.0.0", CART)
    (finding,) = result["attention"]
    assert f"with all its slices: {CART} does not start on" in finding["sentence"]
    assert "cannot start (simulated)" in finding["sentence"]
