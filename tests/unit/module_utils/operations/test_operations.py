# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Operations against a simulated cluster: real sockets, views over the network, a fiftieth of the product's time."""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import info
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members import quorum_check
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.session import Session
from support.clusters.fakes import parameters, run
from simnode.testing import SimCluster

BLUEPRINT = 'id = "org.example:shop:1.0.0"\n[[slices]]\nartifact = "org.example:cart:1.0.0"\ninstances = 2\n[[slices]]\nartifact = "org.example:checkout:1.0.0"\ninstances = 3\n'


def with_state(cluster):
    assert cluster.request("POST", cluster.ids[0], "/api/blueprint", BLUEPRINT)[0] == 200
    cluster.post(cluster.ids[0], "/api/thresholds", {"metric": "cpu.usage", "warning": 0.6, "critical": 0.85})
    return cluster


@pytest.fixture
def three():
    with SimCluster(3) as cluster:
        cluster.start_all()
        yield with_state(cluster)


def refused(task, cluster, /, **given):
    with pytest.raises(AetherError) as caught:
        run(task, cluster, **given)
    return caught.value


def test_a_healthy_cluster_is_complete(three):
    result = run(quorum_check, three, require="complete", timeout=5)
    assert result["quorum"]["have"] == 3 and result["quorum"]["state_evidence"] == "compared" and not result["changed"]
    assert result["api"] == "v1" and result["cluster"]["leader"] == "n1" and "complete" in result["msg"]


@pytest.mark.parametrize("check_mode", [False, True])
def test_a_member_down_keeps_the_majority_but_not_completeness(three, check_mode):
    three.kill("n3")
    assert run(quorum_check, three, check_mode=check_mode)["quorum"]["can_lose"] == 0
    error = refused(quorum_check, three, require="complete", check_mode=check_mode)
    assert error.kind == "quorum" and "down" in error.data["codes"] and "n3" in error.message
    assert "would_not_survive" in refused(quorum_check, three, without=["n2"], check_mode=check_mode).data["codes"]


def test_a_hanging_member_is_told_from_one_that_is_down(three):
    three.freeze("n3")
    (reason,) = refused(quorum_check, three, require="complete").data["reasons"]
    assert reason["code"] == "hanging" and reason["sentence"].startswith("n3: %s accepts connections, but does not answer /" % three.endpoints["n3"])
    assert run(quorum_check, three)["quorum"]["have"] == 2


def test_a_member_without_state_is_found_out(three):
    three.stop("n3")
    three.start("n3", out_of_sync_starts=1)
    three.wait(lambda: three.request("GET", "n3", "/health/ready")[0] == 200, "n3 ready")
    error = refused(quorum_check, three, require="complete")
    assert "no_state" in error.data["codes"] and "org.example:shop:1.0.0" in error.message


def test_the_last_survivor_says_it_is_well_and_is_not_believed(three):
    three.set("n3", time_factor=0.1)  # so that it believes in them for long enough
    three.kill("n1")
    three.kill("n2")
    assert three.get("n3", "/api/health")["quorum"] is True
    error = refused(quorum_check, three)
    assert {"lost_majority", "no_quorum", "dead_leader"} <= set(error.data["codes"])


def test_a_cut_member_and_waiting_until_it_is_back(three):
    three.cut(["n3"], ["n1", "n2"])
    three.wait(lambda: three.get("n1", "/api/health")["nodeCount"] == 2, "n3 dropped")
    three.wait(lambda: not {"n1", "n2"} & {e["nodeId"] for e in three.get("n3", "/api/nodes/lifecycle")}, "n3 alone")
    error = refused(quorum_check, three, require="complete")
    assert {(r["code"], r["node"]) for r in error.data["reasons"]} == {("not_ready", "n3"), ("no_state", "n3")}
    assert "n3 answers but is not ready. [not_ready] n3 is out of sync: it differs from the others in lifecycle of n1, lifecycle of n2, " in error.message
    three.heal()
    three.stop("n3")  # it does not come back by itself
    three.start("n3")
    assert run(quorum_check, three, require="complete", timeout=20, stable_for=0.3)["waited"]["polls"] >= 2


def test_a_wait_says_what_it_waits_for_and_ends(three):
    three.kill("n3")
    lines = []
    error = refused(quorum_check, three, require="complete", timeout=4, progress=lines.append)
    assert lines and "n3" in lines[0] and "asked" in error.message and error.data["result"]["waited"]["seconds"] >= 1


def test_keys_missing_and_wrong():
    with SimCluster(3, api_keys={"sesame": "ADMIN"}) as cluster:
        cluster.key = "sesame"
        cluster.start_all()
        run(quorum_check, cluster, api_key="sesame", timeout=10)
        missing, wrong = refused(quorum_check, cluster), refused(quorum_check, cluster, api_key="tremendous")
        assert "needs an API key" in missing.message and "refuses the API key" in wrong.message
        assert "unauthorized" in missing.data["codes"] and "tremendous" not in str(wrong.data) + wrong.message


@pytest.mark.parametrize("check_mode", [False, True])
def test_a_key_missing_or_wrong_at_one_endpoint(three, check_mode):
    three.nodes["n2"].settings.keys = {"sesame": "ADMIN"}
    for key, sentence in ((None, "needs an API key (401: X-API-Key header required)"), ("tremendous", "refuses the API key (403: Invalid API key)")):
        error = refused(quorum_check, three, require="complete", api_key=key, check_mode=check_mode)
        (reason,) = error.data["reasons"]
        assert (reason["code"], reason["node"]) == ("unauthorized", "n2")
        assert reason["sentence"] == "n2: %s %s. Set aether_api_key or AETHER_API_KEY." % (three.endpoints["n2"], sentence)
    assert "complete" in run(quorum_check, three, require="complete", api_key="sesame", timeout=10, check_mode=check_mode)["msg"]


def test_names_that_are_no_members_are_refused(three):
    assert "n9" in refused(quorum_check, three, without=["n9"]).message
    error = refused(quorum_check, three, members=["n1", "n2"])
    assert "in 'members' (n1, n2)" in error.message and "names only members (n1, n2, n3)" in error.message
    retired = refused(quorum_check, three, retired=["n1"])
    assert "in 'retired' (n1), once" in retired.message


def test_two_clusters_in_one_group_are_refused(three):
    with SimCluster(0) as other:
        for name in ("n7", "n8", "n9"):
            other.add_member(name)
        other.start_all()
        error = refused(quorum_check, three, endpoints=three.endpoint_list() + other.endpoint_list())
    assert (error.kind, error.data["clusters"]) == ("two_clusters", ["n1, n2, n3", "n7, n8, n9"])


def test_info_reports_whatever_the_state(three):
    healthy = run(info, three, settle_timeout=10)
    assert healthy["majority"] and healthy["complete"] and healthy["settled"]
    assert sorted(len(s) for s in healthy["slices"].values()) == [1, 2, 2]
    assert healthy["table"][0].startswith("MEMBER") and "n1 *" in healthy["table"][1]
    three.kill("n2")
    three.kill("n3")
    unwell = run(info, three)
    assert not unwell["majority"] and any("NO MAJORITY" in line for line in unwell["table"]) and any("does not answer" in line for line in unwell["table"])


def test_an_endpoint_that_is_no_aether_is_named():
    import http.server
    import threading

    class Handler(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            self.send_response(404)
            self.send_header("Content-Length", "0")
            self.end_headers()

        def log_message(self, *unused):
            pass

    server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
    threading.Thread(target=server.serve_forever, daemon=True).start()

    class Stranger:
        def endpoint_list(self, ids):
            return ["n1=http://127.0.0.1:%d" % server.server_port]

    try:
        error = refused(quorum_check, Stranger())
        assert error.kind == "unknown_api" and "No answer is from Aether" in error.message
    finally:
        server.shutdown()
        server.server_close()


def test_the_api_is_told_once_not_once_for_each_member(three):
    with Session(parameters(quorum_check, endpoints=three.endpoint_list())) as session:
        asked = []
        send = session.client.probe
        session.client.probe = lambda endpoint, method, path, *rest, **more: asked.append(path) or send(endpoint, method, path, *rest, **more)
        session.observe()
        session.observe()
    assert asked.count("/health/live") == len(three.ids)
