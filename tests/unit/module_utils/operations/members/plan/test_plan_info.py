# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""_aether_plan_info against simulated clusters; ``hosts`` as plugin_utils/hosts/facts.py gives them.

What is planned in which situation is tested in test_changes.py and test_restarting.py.
"""

from __future__ import annotations

import time
from types import SimpleNamespace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.findings import Finding
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.look import Layout
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.host import (
    read_hosts,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members import (
    quorum_check,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.plan import (
    hosts as on_hosts,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.plan import (
    plan_checks,
    plan_info,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.step import (
    arrival,
    node,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.via_leader import refused
from simnode.testing import SimCluster
from support.clusters.fakes import host, parameters, run
from support.hosts.node_hosts import SHOP, Host
from support.plays.planning import ABSENT, planned

pytestmark = pytest.mark.usefixtures("quick_plans")

THREE, FIVE = ["n1", "n2", "n3"], ["n1", "n2", "n3", "n4", "n5"]


@pytest.fixture(scope="module")
def three():
    """Three members, and hosts for two more."""
    with SimCluster(3) as made:
        made.start_all()
        made.add_member("n4")
        made.add_member("n5")
        yield made


def done(plan):
    return (
        plan["summary"][0] == "Nothing needs to change." and plan["steps"] == plan["refusals"] == []
    )


def codes(plan):
    return [r["code"] for r in plan["refusals"]]


def test_each_step_has_what_its_host_needs(three):
    plan = planned(three, "add")
    assert [(s["node"], s["action"]) for s in plan["steps"]] == [
        ("n1", "restart"),
        ("n4", "join"),
        ("n2", "restart"),
        ("n3", "restart"),
        ("n5", "join"),
    ]
    assert [s["node"] for s in plan["steps"] if s["precedes_stop"]] == ["n4", "n2"]
    second = plan["steps"][1]
    assert (second["number"], second["play"], second["host"]) == (2, 1, "host-n4")
    assert second["entries"] == [host(three, i)["peer"] for i in FIVE]
    assert second["peers"] == FIVE and second["new"] and not second["drain"]
    assert plan["new"] == ["n4", "n5"] and plan["baseline"] == THREE and plan["members"] == FIVE
    assert plan["everyone"] == ["host-" + i for i in FIVE]
    assert plan["summary"][0].startswith("1. n1 restarts with the peer list n1, n2, n3, n4, n5")


def test_members_with_a_former_address_in_their_peer_list_restart():
    """Their gossip would go there, and cut off the new host again and again (docs/product.md 2)."""
    with SimCluster(3) as made:
        made.start_all()
        peers = [host(made, i)["peer"] for i in THREE]
        former = [*peers[:2], "n3:10.0.0.3:8090"]
        hosts = [host(made, i, peers=former if i == "n2" else peers) for i in THREE]
        given = dict(hosts=hosts, replace="n3", confirmed_dead=["n3"])
        assert [s["node"] for s in planned(made, "replace", **given)["steps"]] == ["n2"]


def test_only_a_release_that_the_hosts_have_can_be_named(three):
    hosts = [
        dict(host(three, i, release="b", releases=["a", "b"]), installed=True, wanted_release="a")
        for i in THREE
    ]
    plan = planned(three, "upgrade", hosts=hosts)
    assert {(s["former"], s["release"]) for s in plan["steps"]} == {("b", "a")}
    hosts[2]["seen"]["releases"] = ["b"]
    assert planned(three, "upgrade", hosts=hosts)["refusals"][0]["sentence"].startswith(
        "n3 does not have the version of aether_release."
    )


def test_a_restart_keeps_the_release_and_a_new_node_gets_it_from_a_member(three):
    """The members were upgraded with -e aether_jar, and the inventory still names the older JAR."""
    older, newer = "0" * 12, "1" * 12
    hosts = [
        dict(
            host(
                three,
                i,
                release=newer,
                releases=[older, newer],
                foreign=[],
                drop_ins=[],
                command=[],
            ),
            wanted_release=older,
        )
        for i in THREE
    ]
    plan = planned(three, "restart", hosts=hosts)
    assert {s["release"] for s in plan["steps"]} == {newer} and older in plan["notes"][-1]
    hosts += [
        dict(host(three, i, **ABSENT, release="", releases=[]), wanted_release=older)
        for i in ("n4", "n5")
    ]
    steps = {s["node"]: s for s in planned(three, "add", hosts=hosts)["steps"]}
    assert (steps["n4"]["release"], steps["n4"]["release_from"]) == (newer, "host-n1")
    assert steps["n1"]["release_from"] == ""
    upgrade = planned(three, "upgrade", hosts=hosts[:3])["summary"]
    change = "The Aether build changes from %s to %s." % (newer, older)
    assert change in upgrade
    assert change in planned(three, "full_restart", hosts=hosts[:3])["summary"]


def test_no_node_restarts_with_wrong_variables(three):
    hosts = [
        dict(host(three, i), errors=["aether_heap is 'much'."] if i == "n3" else []) for i in THREE
    ]
    assert [r["sentence"] for r in planned(three, "restart", hosts=hosts)["refusals"]] == [
        "n3: aether_heap is 'much'."
    ]
    assert planned(three, "start", hosts=hosts)["refusals"] == []


def test_a_node_does_not_restart_on_a_full_disk(three):
    hosts = [
        host(three, i, machine={"cores": 4, "memory_mb": 8000, "disk_mb": 1 if i == "n2" else 4000})
        for i in THREE
    ]
    (refusal,) = planned(three, "restart", hosts=hosts)["refusals"]
    assert refusal["code"] == "disk" and refusal["sentence"].startswith("The disk of n2 is full")


def test_a_host_has_one_step_in_each_round():
    with SimCluster(3) as made:
        made.start_all()
        for name in ("n4", "n5", "n6", "n7"):
            made.add_member(name)
        plan = planned(made, "add")
    for number in (1, 2):
        nodes = [s["node"] for s in plan["steps"] if s["play"] == number]
        assert len(nodes) == len(set(nodes)) > 3
    assert plan["steps"][-1]["play"] == 2


def test_a_refused_change_names_all_reasons_and_has_no_steps(three):
    hosts = [host(three, i) for i in THREE] + [host(three, "n4", **ABSENT)]
    with pytest.raises(AetherError) as caught:
        planned(three, "add", hosts=hosts, on_refusal="fail")
    error = caught.value
    assert error.kind == "refused" and [r["code"] for r in error.data["refusals"]] == ["even"]
    assert error.message.startswith(
        "Refused, no changes were made. The cluster would have an even number"
    )
    assert error.data["result"]["plan"]["steps"] == []


def test_hosts_tell_who_is_unreachable_and_who_is_disabled(three):
    reached = [host(three, i) for i in THREE]
    lost = dict(host(three, "n4"), seen={})
    assert codes(planned(three, "add", hosts=[*reached, lost, host(three, "n5")])) == [
        "unreachable"
    ]
    parameters_of = lambda **given: parameters(plan_info, change="remove", **given)
    want = on_hosts.wanted(
        parameters_of(remove=["n4", "n5"]),
        read_hosts([*reached, lost, host(three, "n5", **ABSENT)]),
    )
    assert want.unreachable == ["n4"] and want.disabled == ["n5"] and want.gone == []
    assert want.remove == ["n4", "n5"]
    hosts = read_hosts([lost, host(three, "n5")])
    want = on_hosts.wanted(parameters_of(remove=["n4", "n5"], remove_dead=True), hosts)
    assert want.gone == ["n4"], "a host that is reachable is not declared dead"


def test_a_node_that_runs_and_does_not_answer_is_not_touched():
    with SimCluster(3) as made:
        hosts = [host(made, i, active=i == "n2") for i in THREE]
        plan = planned(made, "start", hosts=hosts)
        assert codes(plan) == ["silent"] and plan["summary"][0].startswith("n2: the service runs,")
        assert codes(planned(made, "start", hosts=[host(made, i, **ABSENT) for i in THREE])) == []


def test_a_stopped_member_with_secrets_still_gets_its_step(three):
    left = host(three, "n4", peers=["n4:127.0.0.1:8090"], has_secrets=True, **ABSENT)
    hosts = [*(host(three, i) for i in THREE), left]
    (step,) = planned(three, "remove", hosts=hosts, remove=["n4"])["steps"]
    assert (step["node"], step["action"]) == ("n4", "stop")


def test_a_purge_that_was_interrupted_goes_on(three):
    left = host(three, "n4", peers=["n4:127.0.0.1:8090"], **ABSENT)
    hosts = [*(host(three, i) for i in THREE), left]
    assert done(planned(three, "remove", hosts=hosts, remove=["n4"]))
    (step,) = planned(three, "remove", hosts=hosts, remove=["n4"], purge=True)["steps"]
    assert (step["node"], step["action"]) == ("n4", "stop")
    left["seen"]["peers"] = []
    assert done(planned(three, "remove", hosts=hosts, remove=["n4"], purge=True))


def test_what_a_later_step_needs(three):
    """Otherwise the leader restarts first, with the longer peer list."""
    obstacles = [{"code": "path", "message": "/opt is no folder."}]
    hosts = [host(three, i) for i in THREE]
    hosts += [host(three, "n4", **ABSENT, obstacles=obstacles), host(three, "n5", **ABSENT)]
    plan = planned(three, "add", hosts=hosts)
    assert codes(plan) == ["path"] and plan["steps"] == []
    assert "n4: /opt is" in plan["refusals"][0]["sentence"]


@pytest.mark.parametrize(("instances", "refusals"), [(3, []), (4, ["no_place"]), (9, [])])
def test_slices_need_a_member_for_each_instance(instances, refusals):
    """With more instances than members before, nothing gets worse."""
    cart = "org.example:cart:1.0.0"
    seen = Layout("n1", frozenset(FIVE), {}, {}, {cart: instances}, {})
    found = plan_checks.without_place(
        SimpleNamespace(layout=seen), ["n4", "n5"], "ansible-playbook"
    )
    assert [refusal.code for refusal in found] == refusals


def test_slices_without_a_place_are_one_finding_with_a_command_for_each():
    slices = [f"org.example:{name}:1.0.0" for name in ("billing", "mail", "orders", "work")]
    seen = Layout("n1", frozenset(FIVE), {}, {}, dict.fromkeys(slices, 4), {})
    found = plan_checks.without_place(
        SimpleNamespace(layout=seen), ["n4", "n5"], "ansible-playbook -i a.yml"
    )
    _head, item, *commands, code = refused(found).message.split("\n")
    assert all(name in item for name in ("billing", "mail", "orders", "work"))
    scale = "    ansible-playbook -i a.yml pragmatica.aether.scale_slices -e aether_artifact=%s -e aether_instances=3"
    assert commands == [scale % artifact for artifact in slices]
    assert code == "  [no_place]"


def test_an_upgrade_restarts_those_with_another_release(three):
    wanted = {"wanted_release": "0123456789ab"}
    hosts = [dict(host(three, i, release="0123456789ab"), **wanted) for i in THREE]
    assert done(planned(three, "upgrade", hosts=hosts))
    hosts[1]["seen"]["release"] = "ba9876543210"
    (step,) = planned(three, "upgrade", hosts=hosts)["steps"]
    assert step["node"] == "n2" and step["drain"]


def test_with_a_limit_only_its_hosts_are_restarted(three):
    hosts = [dict(host(three, i), in_play=i == "n2") for i in THREE]
    assert [s["node"] for s in planned(three, "restart", hosts=hosts)["steps"]] == ["n2"]


def test_an_interrupted_restart_goes_on_with_those_that_ran_before_it():
    with SimCluster(3) as made:
        made.start_all()
        now = time.time()
        for name in ("n1", "n3"):
            made.nodes[name].started -= 1000
        at = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(now - 500))
        assert [s["node"] for s in planned(made, "restart", since=at)["steps"]] == ["n3", "n1"]
        with pytest.raises(AetherError, match="aether_since is 'yesterday'. Write a time in UTC"):
            planned(made, "restart", since="yesterday")
        # aether_window has ended that restart, and the hosts know since when it runs.
        hosts = [host(made, node, restart_since=at) for node in THREE]
        plan = planned(made, "restart", hosts=hosts)
        assert [s["node"] for s in plan["steps"]] == ["n3", "n1"] and plan["since"] == at
        assert "This restart began at %s, and" % at in plan["summary"][-1]
        for name in ("n1", "n3"):
            made.nodes[name].started += 1000
        plan = planned(made, "restart", hosts=hosts)  # it had ended
        assert len(plan["steps"]) == 3
        assert plan["summary"][-1].startswith(
            "If this run ends early, continue with -e aether_since="
        )


def test_an_addition_without_a_new_host_names_the_hosts(three):
    hosts = [dict(host(three, node), host=f"web-{node}") for node in THREE]
    assert planned(three, "add", hosts=hosts)["summary"][-1].endswith(
        "no new host. It has web-n1, web-n2, web-n3."
    )


@pytest.mark.parametrize(
    ("change", "options", "advice"),
    [
        ("remove", {"remove": ["web-n3", "n2"]}, ["-e aether_remove=n3,n2."]),
        (
            "replace",
            {"replace": "web-n3", "confirmed_dead": ["web-n3"]},
            ["-e aether_replace=n3.", "-e aether_confirm_dead=n3."],
        ),
        ("full_restart", {"confirmed_dead": ["web-n3"]}, ["-e aether_confirm_dead=n3."]),
    ],
)
def test_the_name_of_a_host_is_refused_with_its_node_id(three, change, options, advice):
    hosts = [dict(host(three, node), host=f"web-{node}") for node in THREE]
    refusals = planned(three, change, hosts=hosts, on_refusal="report", **options)["refusals"]
    assert [refusal["sentence"].rpartition("Write ")[2] for refusal in refusals] == advice


def test_a_full_restart_starts_the_staying_members_one_after_the_other(three):
    plan = planned(three, "full_restart", ids=THREE)
    assert [(s["node"], s["action"], s["earlier"]) for s in plan["steps"]] == [
        ("n1", "form", []),
        ("n2", "form", ["n1"]),
        ("n3", "form", ["n1", "n2"]),
    ]
    assert plan["save"] and plan["everyone"] == ["host-n1", "host-n2", "host-n3"]


def test_a_cluster_without_its_state_is_not_changed_but_by_the_full_restart_that_was_interrupted(
    three,
):
    hosts = [host(three, node, full_restart="aether-20261129T024500Z") for node in THREE]
    refused = planned(three, "start", hosts=hosts)
    assert (
        codes(refused) == ["interrupted"]
        and "Run full_restart with the same options" in refused["summary"][0]
    )
    assert planned(three, "full_restart", hosts=hosts)["steps"]


def test_a_key_that_may_too_little_is_refused_before_anything_is_touched():
    keys = {
        "reading-key-0000": "VIEWER",
        "drain-key-000000": "OPERATOR",
        "admin-key-000000": "ADMIN",
    }
    reading, draining, admin = keys
    with SimCluster(3, api_keys=keys) as made:
        made.key = admin
        made.start_all()
        entries = lambda: {i: running.store.entries.copy() for i, running in made.nodes.items()}
        before = entries()
        for key, role, refused in (
            (reading, "VIEWER", []),
            (reading, "OPERATOR", ["key"]),
            (draining, "OPERATOR", []),
            (draining, "ADMIN", ["key"]),
            (admin, "ADMIN", []),
        ):
            plan = planned(made, "restart", key_role=role, api_key=key)
            assert codes(plan) == refused, (key, role)
            assert key not in str(plan)
        assert entries() == before


# --- the runbook's API, which shows no peer lists -------------------------------------------------


def test_peer_lists_on_disk_are_read_by_address():
    addresses = {i: "10.0.0.%s:8090" % i[1] for i in THREE}

    def lists(**peers):
        return plan_info.disk_lists(
            read_hosts(
                {"id": i, "socket": addresses[i], "seen": {"peers": peers.get(i, [])}}
                for i in THREE
            )
        )

    assert lists(n1=[addresses["n2"], addresses["n3"]], n2=[addresses["n1"], "10.0.0.77:8090"]) == {
        "n1": THREE,
        "n2": ["10.0.0.77:8090", "n1", "n2"],
    }
    assert lists(n1=["n1:" + addresses["n1"]]) == {}, "members tell lists with ids themselves"


def test_a_plan_by_the_lists_on_disk():
    with SimCluster(3, api="runbook") as made:
        made.start_all()
        sockets = {i: host(made, i)["socket"] for i in THREE}
        hosts = [host(made, i, peers=[s for j, s in sockets.items() if j != i]) for i in THREE]
        assert done(planned(made, "start", hosts=hosts, api="runbook"))
        plan = planned(made, "restart", hosts=hosts, api="runbook")
    assert plan["steps"][0]["entries"] == [sockets["n1"], sockets["n3"]], "without the node itself"


# --- from the plan to the cluster -----------------------------------------------------------------


@pytest.mark.lengthy
def test_three_members_become_five_and_three_again(monkeypatch):
    """Every step is done as role aether_roll does it, on hosts that start simulated nodes."""
    monkeypatch.setattr(arrival, "OUT_OF_SYNC_AFTER", 0.3)
    states = {"restart": "restarted", "join": "started", "stop": "stopped"}
    with SimCluster(3) as made:
        made.start_all()
        assert made.request("POST", "n1", "/api/blueprint", SHOP)[0] == 200
        made.wait_for_quiet()
        on_hosts = {i: Host(made, i) for i in THREE}
        for name in ("n4", "n5"):
            made.add_member(name)
            on_hosts[name] = Host(made, name, running=False)

        def follow(change, **given):
            def hosts():
                return [host(made, i, **({} if on_hosts[i].running else ABSENT)) for i in FIVE]

            for step in planned(made, change, hosts=hosts(), **given)["steps"]:
                on_host = on_hosts[step["node"]]
                on_host.peers = step["peers"]
                state = states[step["action"]]
                run(
                    node,
                    made,
                    name=step["node"],
                    state=state,
                    step=step,
                    on_host=on_host,
                    timeout=20,
                )
            # The last node writes that it is on duty some time after its step has ended.
            made.wait_for_quiet()
            again = planned(made, change, hosts=hosts(), **given)
            assert done(again), again["summary"]

        follow("add")
        result = run(quorum_check, made, require="complete", timeout=10)
        assert result["quorum"]["can_lose"] == 2
        follow("remove", remove=["n4", "n5"])
        assert [i for i in FIVE if on_hosts[i].running] == THREE
        assert (
            run(quorum_check, made, ids=THREE, require="complete", timeout=10)["quorum"]["have"]
            == 3
        )
        assert made.get("n3", "/api/blueprints")["blueprints"][0]["id"] == "org.example:shop:1.0.0"


def test_a_replaced_node_that_is_back_at_its_former_address_is_found():
    """The peer list of n1 still has that address."""
    with SimCluster(3) as made, SimCluster(0) as old:
        made.start_all()
        old.add_member("n3")
        old.start("n3", THREE[2:])
        old.wait(lambda: old.get("n3", "/api/status")["nodeId"], "the old n3 to answer")
        old.nodes["n3"].started -= 1000
        for running, found in ((old, ["runs_twice"]), (made, [])):
            n1, n2, n3 = [host(made, i) for i in THREE]
            n1["seen"]["peers"] = ["n3:127.0.0.1:8090"]
            hosts = [n1, n2, dict(n3, management_port=running.ports["n3"][1])]
            assert codes(planned(made, "restart", hosts=hosts)) == found


def test_a_member_that_is_down_starts_although_the_others_are_busy(monkeypatch):
    monkeypatch.setattr(plan_checks, "overload", lambda *_given: Finding("overload", "Busy."))
    with SimCluster(3) as made:
        made.start_all()
        made.stop("n3")
        hosts = [host(made, "n1"), host(made, "n2"), host(made, "n3", **ABSENT)]
        assert [s["node"] for s in planned(made, "start", hosts=hosts)["steps"]] == ["n3"]


def test_no_plan_starts_a_cluster_that_a_switchover_has_stopped():
    note = {"phase": "stopped", "other": "green"}
    with SimCluster(3) as made:
        hosts = [host(made, node, standby=note, **ABSENT) for node in THREE]
        plan = planned(made, "start", hosts=hosts)
        assert plan["stays_stopped"] and plan["steps"] == []
        assert "green has the traffic" in " ".join(plan["summary"])
        with pytest.raises(AetherError, match=r"\[standby\]"):
            planned(made, "upgrade", hosts=hosts)
