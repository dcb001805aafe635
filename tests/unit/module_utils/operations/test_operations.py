# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Operations against a simulated cluster: real sockets, views over the network, a fiftieth of the product's time."""

from __future__ import annotations

import httpx
import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import info
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members import quorum_check
from ansible_collections.pragmatica.aether.plugins.module_utils.run_operation import run_operation
from support.clusters.fakes import parameters, run
from support.clusters.frozen import TEXT
from simrc4.testing import Cluster


@pytest.fixture
def three():
    with Cluster(artifacts="org.example") as cluster:
        cluster.form(3)
        assert cluster.request("n1", "POST", "/api/v1/blueprints", TEXT).status == 200
        cluster.advance(10)
        yield cluster


def refused(task, cluster, /, **given):
    with pytest.raises(AetherError) as caught:
        run(task, cluster, **given)
    return caught.value


def test_a_healthy_cluster_is_complete(three):
    result = run(quorum_check, three, require="complete", timeout=5)
    assert result["quorum"]["have"] == 3 and result["quorum"]["state_evidence"] == "compared" and not result["changed"]
    assert result["api"] == "rc4" and result["cluster"]["leader"] == "n1" and "complete" in result["msg"]


@pytest.mark.parametrize("check_mode", [False, True])
def test_a_member_down_keeps_the_majority_but_not_completeness(three, check_mode):
    three.kill("n3")
    assert run(quorum_check, three, check_mode=check_mode)["quorum"]["can_lose"] == 0
    error = refused(quorum_check, three, require="complete", check_mode=check_mode)
    assert error.kind == "quorum" and "down" in error.data["codes"] and "n3" in error.message
    assert "would_not_survive" in refused(quorum_check, three, without=["n2"], check_mode=check_mode).data["codes"]


def test_a_hanging_member_is_told_from_one_that_is_down(three):
    three.switch("n3", hang=True)
    (reason,) = refused(quorum_check, three, require="complete").data["reasons"]
    assert reason["code"] == "hanging" and reason["sentence"].startswith("n3: %s accepts connections, but does not answer /" % three.url("n3"))
    assert run(quorum_check, three)["quorum"]["have"] == 2




def test_the_last_survivor_says_it_is_well_and_is_not_believed(three):
    three.switch("n3", never_halts=True)
    three.kill("n1", "n2")
    assert three.request("n3", "GET", "/health/ready").status == 200
    assert "lost_majority" in refused(quorum_check, three).data["codes"]


def test_a_cut_member_and_waiting_until_it_is_back(three):
    three.cut("n3")
    three.until(lambda: not three.running["n3"].has_majority)
    error = refused(quorum_check, three, require="complete")
    assert {reason["node"] for reason in error.data["reasons"]} == {"n3"}
    three.heal()
    three.kill("n3")
    three.advance(60)
    three.start_node("n3", "n3-2")
    assert run(quorum_check, three, require="complete", timeout=20, stable_for=0.3)["waited"]["polls"] >= 2


def test_a_wait_says_what_it_waits_for_and_ends(three):
    three.kill("n3")
    lines = []
    error = refused(quorum_check, three, require="complete", timeout=4, progress=lines.append)
    assert lines and "n3" in lines[0] and "asked" in error.message and error.data["result"]["waited"]["seconds"] >= 1




@pytest.mark.parametrize(("key", "words"), [(None, "needs an API key (401"), ("tremendous", "refuses the API key (403")])
def test_a_missing_or_wrong_key_is_named_and_not_shown(three, key, words):
    error = refused(quorum_check, three, api_key=key, cluster_secret=None)
    assert words in error.message and "Set aether_api_key or AETHER_API_KEY." in error.message
    assert "unauthorized" in error.data["codes"] and "tremendous" not in str(error.data) + error.message


def test_names_that_are_no_members_are_refused(three):
    assert "n9" in refused(quorum_check, three, without=["n9"]).message
    error = refused(quorum_check, three, members=["n1", "n2"])
    assert "in 'members' (n1, n2)" in error.message and "names only members (n1, n2, n3)" in error.message


def test_two_clusters_in_one_group_are_refused(three):
    peers = {f"{name}-1": name for name in ("n7", "n8", "n9")}
    with Cluster() as other:
        other.admit(*peers.values())
        nodes = [other.start_node(name, node_id, peers).node for node_id, name in peers.items()]
        other.until(lambda: all(node.runtime == "ACTIVE" for node in nodes))
        error = refused(quorum_check, three, endpoints=three.endpoint_list() + other.endpoint_list())
    assert (error.kind, error.data["clusters"]) == ("two_clusters", ["n1, n2, n3", "n7, n8, n9"])


def test_info_reports_whatever_the_state(three):
    healthy = run(info, three, settle_timeout=10)
    assert healthy["majority"] and healthy["complete"] and healthy["settled"]
    assert sorted(len(s) for s in healthy["slices"].values()) == [1, 1, 1]
    assert healthy["table"][0].startswith("MEMBER") and "n1 *" in healthy["table"][1]
    three.kill("n2")
    three.kill("n3")
    unwell = run(info, three)
    assert not unwell["majority"] and any("NO MAJORITY" in line for line in unwell["table"]) and any("does not answer" in line for line in unwell["table"])


def test_an_endpoint_that_is_no_aether_is_named():
    error = answered_by(lambda _request: httpx.Response(404))
    assert error["failure"]["kind"] == "unknown_api" and "No answer is from Aether" in error["msg"]


def test_a_running_april_node_is_refused_by_name():
    def april_node(request):
        assert request.method == "GET"
        if request.url.path == "/health/live":
            return httpx.Response(200, json={"status": "UP", "nodeId": "n1"})
        return httpx.Response(404, text="File not found")

    error = answered_by(april_node)
    assert error["failure"]["kind"] == "release"
    assert "n1 runs Aether 1.0.0-alpha or the April candidate" in error["msg"] and "0.15.0" in error["msg"]


def answered_by(server):
    given = parameters(quorum_check, endpoints=["n1=http://127.0.0.1:1"])
    return run_operation(quorum_check, given, transport=httpx.MockTransport(server))
