# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""_aether_plan_info against simulated clusters; ``hosts`` as plugin_utils/hosts/facts.py gives them.

What is planned in which situation is tested in test_changes.py and test_full_restart.py.
"""

from __future__ import annotations

from dataclasses import replace
from unittest import mock

import time
from types import SimpleNamespace

import pytest
from support.clusters.fakes import parameters
from support.clusters.rc4_members import Members
from support.plays.planning import codes, host, nodes, planned, running_site
from support.plays.rc4_plays import Site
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
    hung_nodes,
    plan_checks,
    plan_info,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.via_leader import refused


THREE = ["n1", "n2", "n3"]
FIVE = [*THREE, "n4", "n5"]
ABSENT = {"active": False, "enabled": False}


@pytest.fixture(scope="module")
def three():
    return running_site()


def done(plan):
    return (
        plan["summary"][0] == "Nothing needs to change." and plan["steps"] == plan["refusals"] == []
    )




def test_each_step_has_what_its_host_needs(three):
    plan = planned(three, "add", [dict(host(three, i), host=f"host-{i}") for i in FIVE])
    first, second = plan["steps"]
    assert (first["node"], first["action"], first["awaits_partner"]) == ("n4", "join", True)
    assert (second["number"], second["play"], second["host"]) == (2, 1, "host-n5")
    assert second["entries"] == [host(three, i)["peer"] for i in FIVE]
    assert second["peers"] == FIVE and second["running"] == FIVE[:4] and second["seats"] == 5
    assert plan["new"] == ["n4", "n5"] and plan["baseline"] == THREE and plan["members"] == FIVE
    assert plan["everyone"] == [f"host-{i}" for i in FIVE]
    assert plan["summary"][0] == "1. n4 starts, and takes one of two new seats."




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
    assert (steps["n4"]["release"], steps["n4"]["release_from"]) == (newer, "n1")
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


def test_a_node_that_hangs_stops_in_one_play_and_joins_in_the_next(monkeypatch):
    site = running_site()
    site.shut_down("n3")
    site.world.advance(60)
    monkeypatch.setattr(hung_nodes, "ask_keepers", lambda *_where: {})
    hosts = [*site.hosts()[:2], host(site, "n3", active=True, hangs=True)]
    assert codes(planned(site, "restart", hosts)) == ["hung"]
    steps = planned(site, "start", hosts)["steps"]
    assert [(step["action"], step["play"]) for step in steps] == [("stop", 1), ("join", 2)]


def test_a_refused_change_names_all_reasons_and_has_no_steps(three):
    hosts = [host(three, i) for i in THREE] + [host(three, "n4", **ABSENT)]
    with pytest.raises(AetherError) as caught:
        planned(three, "add", hosts=hosts, on_refusal="fail")
    error = caught.value
    assert error.kind == "refused" and [r["code"] for r in error.data["refusals"]] == ["member_count"]
    assert error.message.startswith(
        "Refused, no changes were made. Aether 1.0.0-rc4 runs with 3, 5, 7 or 9"
    )
    assert error.data["result"]["plan"]["steps"] == []


def test_hosts_tell_who_is_unreachable_and_who_is_disabled(three):
    hosts = [*three.hosts(), dict(host(three, "n4"), seen={}), host(three, "n5")]
    assert codes(planned(three, "add", hosts)) == ["unreachable"]
    params = parameters(plan_info, change="remove", remove=["n4", "n5"])
    observed = on_hosts.observed(params, read_hosts(hosts))
    assert observed.unreachable == ["n4"] and observed.disabled == ["n5"]
    assert on_hosts.wanted(params, read_hosts(hosts)).gone == []
    want = on_hosts.wanted({**params, "remove_dead": True}, read_hosts(hosts))
    assert want.gone == ["n4"], "a host that is reachable is not declared dead"


def test_a_node_that_runs_and_does_not_answer_is_not_touched():
    site = Site()
    plan = planned(site, "start", [host(site, i, active=i == "n2") for i in THREE])
    assert codes(plan) == ["silent"] and plan["summary"][0].startswith("n2: the service runs,")
    assert codes(planned(site, "start")) == []


def test_a_stopped_member_with_secrets_still_gets_its_step(three):
    left = host(three, "n4", peers=["n4:n4:8090"], has_secrets=True, **ABSENT)
    hosts = [*(host(three, i) for i in THREE), left]
    (step,) = planned(three, "remove", hosts=hosts, remove=["n4"])["steps"]
    assert (step["node"], step["action"]) == ("n4", "stop")


def test_a_purge_that_was_interrupted_goes_on(three):
    left = host(three, "n4", peers=["n4:n4:8090"], **ABSENT)
    hosts = [*(host(three, i) for i in THREE), left]
    assert done(planned(three, "remove", hosts=hosts, remove=["n4"]))
    (step,) = planned(three, "remove", hosts=hosts, remove=["n4"], purge=True)["steps"]
    assert (step["node"], step["action"]) == ("n4", "stop")
    left["seen"]["peers"] = []
    assert done(planned(three, "remove", hosts=hosts, remove=["n4"], purge=True))


def test_what_a_later_step_needs(three):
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
    scale = (
        "    ansible-playbook -i a.yml pragmatica.aether.scale_slices -e aether_artifact=%s"
        " -e aether_instances=3"
    )
    assert commands == [scale % artifact for artifact in slices]
    assert code == "  [no_place]"


def test_one_member_with_another_release_makes_an_upgrade_form_anew(three):
    hosts = three.hosts()
    assert done(planned(three, "upgrade", hosts))
    hosts[1]["seen"]["release"] = "ba9876543210"
    plan = planned(three, "upgrade", hosts)
    assert plan["anew"] and nodes(plan) == THREE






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
    plan = planned(three, "full_restart")
    assert [(s["node"], s["action"], s["earlier"]) for s in plan["steps"]] == [
        ("n1", "form", []),
        ("n2", "form", ["n1"]),
        ("n3", "form", ["n1", "n2"]),
    ]
    assert plan["save"] and plan["everyone"] == THREE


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


@pytest.mark.parametrize(
    ("has", "needs", "refusals"),
    [
        ("VIEWER", "VIEWER", []),
        ("VIEWER", "OPERATOR", ["key"]),
        ("OPERATOR", "OPERATOR", []),
        ("OPERATOR", "ADMIN", ["key"]),
        ("ADMIN", "ADMIN", []),
    ],
)
def test_a_key_that_may_too_little_is_refused_before_anything_is_touched(tmp_path, has, needs, refusals):
    key = "the-key-of-the-plays"
    with Members(tmp_path, toml="") as cluster:
        cluster.environ = {"AETHER_API_KEYS": f"{key}:plays::{has}"}
        options = {"key_role": needs, "api_key": key, "cluster_secret": None}
        plan = cluster.start_all().task(plan_info, change="start", on_refusal="report", **options)["plan"]
    assert codes(plan) == refusals and key not in str(plan)












@pytest.mark.parametrize(("is_back", "refusals"), [(True, ["runs_twice"]), (False, [])])
def test_a_replaced_node_that_is_back_at_its_former_address_is_found(three, is_back, refusals):
    """The peer list of n1 still has that address."""

    def with_old_host(endpoint, *request, **options):
        if "//old:" not in endpoint.url:
            return Site._probe(three, endpoint, *request, **options)
        name = "n3" if is_back else "old"
        answer = Site._probe(three, replace(endpoint, name=name), *request, **options)
        if isinstance(answer.document, dict) and "uptimeSeconds" in answer.document:
            answer.document["uptimeSeconds"] += 1000
        return answer

    hosts = three.hosts()
    hosts[0]["seen"]["peers"] = [*hosts[0]["seen"]["peers"][:2], "n3:old:8090"]
    with mock.patch.object(three, "_probe", staticmethod(with_old_host)):
        assert codes(planned(three, "restart", hosts)) == refusals


def test_a_member_that_is_down_starts_although_the_others_are_busy(monkeypatch):
    monkeypatch.setattr(plan_checks, "overload", lambda *_given: Finding("overload", "Busy."))
    site = running_site()
    assert codes(planned(site, "restart")) == ["overload"]
    site.shut_down("n3")
    assert nodes(planned(site, "start")) == ["n3"]


def test_no_plan_starts_a_cluster_that_a_switchover_has_stopped():
    site = Site()
    hosts = [host(site, name, standby={"phase": "stopped", "other": "green"}) for name in THREE]
    plan = planned(site, "start", hosts)
    assert plan["stays_stopped"] and plan["steps"] == []
    assert "green has the traffic" in " ".join(plan["summary"])
    with pytest.raises(AetherError, match=r"\[standby\]"):
        planned(site, "upgrade", hosts)
