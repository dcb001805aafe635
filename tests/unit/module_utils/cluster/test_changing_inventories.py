# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The members' peer lists say who belongs to the cluster, whatever the inventory has."""

from __future__ import annotations

import re
from dataclasses import replace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.host import Host
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.plan import Want
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.refusals import (
    ASK_STATUS,
    unsafe_to_write,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.report import status_table
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha import advice
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.order.changes import (  # noqa: E501
    plan_changes,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.plan import (
    plan_info,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.plan.hosts import (
    wanted,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import info
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status.attention import (
    with_plays,
)
from simnode.testing import SimCluster
from support.clusters.builders import cluster, gone, member
from support.clusters.fakes import parameters, run

SEVEN = [f"n{number}" for number in range(1, 8)]
FIVE = SEVEN[:5]
THREE = SEVEN[:3]
# All members, and those of the older inventory. The first member leads.
OUTDATED = pytest.mark.parametrize(
    "everyone, listed",
    [(FIVE, FIVE[1:4]), (FIVE, THREE), (SEVEN, THREE), (SEVEN, SEVEN[4:]), (THREE, ["n2"])],
)


def seen_with(listed, everyone, dead=()):
    """Build the look of an inventory. Its hosts that are no members run no node."""
    alive = [node for node in everyone if node not in dead]
    shown = {"peers": frozenset(alive), "leader": alive[0]}
    return cluster(*(member(i, everyone, **shown) if i in alive else gone(i) for i in listed))


def advised(look, hosts_up=()):
    return with_plays(advice.of_members(look.as_reported, (), hosts_up), "", in_standby=False)


def removing(look, *nodes, **options):
    params = parameters(plan_info, change="remove", remove=nodes, **options)
    hosts = [Host(node, node, in_play=True, is_reached=True) for node in look.ids]
    return plan_changes(look, wanted(params, hosts))


def codes(findings):
    return [finding.code for finding in findings]


@OUTDATED
def test_status_blames_an_older_inventory_and_nothing_else(everyone, listed):
    look = seen_with(listed, everyone)
    lacking = ", ".join(node for node in everyone if node not in listed)
    (finding,) = advised(look)
    assert finding.sentence.startswith(f"The inventory lacks {lacking}, and may be outdated")
    assert not finding.play
    total = status_table(look.as_reported)[-1]
    assert total.startswith(f"{len(listed)} of {len(listed)} healthy")
    assert total.endswith("leader n1")
    assert "NO MAJORITY" not in total
    assert ("MAJORITY UNKNOWN" in total) == (2 * len(listed) < len(everyone))


@OUTDATED
@pytest.mark.parametrize("change", ["start", "add", "restart", "upgrade", "full_restart"])
def test_a_plan_blames_an_older_inventory(everyone, listed, change):
    want = Want(change, allow_small=True)
    (refusal,) = plan_changes(seen_with(listed, everyone), want).refusals
    assert refusal.code == "not_in_inventory"
    assert "may be outdated" in refusal.sentence


@pytest.mark.parametrize("everyone, listed", [(FIVE, FIVE[1:4]), (SEVEN, THREE)])
def test_a_gate_takes_no_connection_as_proof_and_names_the_inventory(everyone, listed):
    look = seen_with(listed, everyone)
    assert codes(look.explaining("majority")) == ["unconfirmed_majority"]
    assert "foreign" not in codes(look.reasons)
    assert codes(unsafe_to_write(look)) == ["not_in_inventory"]


def test_a_report_counts_no_spare_member_that_it_has_not_asked():
    assert seen_with(FIVE[1:4], FIVE).as_reported.can_lose == 0


def test_a_dead_leader_that_the_inventory_lacks_is_no_stranger():
    look = cluster(*(member(i, THREE, peers=frozenset(THREE[1:])) for i in THREE[1:]))
    assert {"dead_leader", "lost_majority"} <= set(codes(look.as_reported.reasons))
    assert "foreign" not in codes(look.reasons)


def test_a_survivor_that_is_not_ready_proves_nothing_by_its_connections():
    look = cluster(member("n1", THREE, ready=False)).as_reported
    assert "NO MAJORITY" in status_table(look)[-1]


@pytest.mark.lengthy
def test_the_module_begins_with_the_inventory_and_only_a_wait_demands_proof():
    with SimCluster(5) as five:
        five.start_all()
        result = run(info, five, ids=FIVE[1:4])
        with pytest.raises(info.AetherError, match="majority is false"):
            run(info, five, ids=FIVE[1:4], wait_for=["majority"], timeout=0.1)
    assert result["table"][0].startswith("The inventory lacks n1, n5, and may be outdated.")
    assert any(line.startswith("n1 *") and "not in the inv" in line for line in result["table"])
    assert result["majority"]
    assert not result["complete"]
    assert result["cluster"]["leader"] == "n1"


@pytest.mark.parametrize("dead", [("n1", "n2"), ("n3", "n7"), ("n6", "n7")])
def test_an_id_from_the_peer_lists_is_enough_to_remove_a_dead_member(dead):
    staying = [node for node in SEVEN if node not in dead]
    look = seen_with(staying, SEVEN, dead)
    steps = removing(look, *dead, remove_dead=True).steps
    assert sorted((step.node, step.action) for step in steps) == [(i, "restart") for i in staying]
    assert {step.peers for step in steps} == {tuple(staying)}


@pytest.mark.parametrize(
    "nodes, dead, options, code, words",
    [
        (["n6", "n7"], ["n6", "n7"], {"remove_dead": False}, "not_in_inventory", "lacks n6, n7,"),
        (["n6", "n7"], ["n7"], {}, "still_alive", "n6 is still connected"),
        (["n6"], ["n6", "n7"], {}, "not_in_inventory", "lacks n7,"),
        (["n6", "n7", "n77"], ["n6", "n7"], {}, "no_member", "n77 is not"),
        (["n6", "n7"], ["n6", "n7"], {"keep_lists": True}, "not_in_inventory", "keep_lists"),
    ],
)
def test_what_an_id_is_not_enough_for(nodes, dead, options, code, words):
    look = seen_with(FIVE, SEVEN, dead)
    (refusal,) = removing(look, *nodes, **{"remove_dead": True, **options}).refusals
    assert refusal.code == code
    assert words in refusal.sentence


@pytest.mark.parametrize("new", ["a0", "n9"])
def test_a_replacement_in_a_cluster_of_three_names_the_old_id(new):
    look = seen_with(["n1", "n3", new], THREE, ["n2"])
    (finding,) = advised(look)
    assert finding.play == "replace_node -e aether_replace=n2 -e aether_confirm_dead=n2"
    assert (
        f"{new} is new and can replace n2: first give it 'aether_node_id: n2'" in finding.sentence
    )
    (refusal,) = plan_changes(look, Want("replace", replace="n2", gone=["n2"])).refusals
    assert refusal.sentence.endswith(ASK_STATUS)  # which a plan replaces with that finding


@pytest.mark.parametrize(
    "hosts_up, playbook", [(["n1", "n3"], "replace_node"), (THREE, "site")], ids=["new", "moved"]
)
def test_a_member_at_another_address_is_replaced_only_on_a_new_host(hosts_up, playbook):
    empty = [node for node in THREE if node not in hosts_up]
    look = replace(seen_with(THREE, THREE, ["n2"]), moved=["n2"], empty_hosts=empty)
    assert [finding.play.split()[0] for finding in advised(look, hosts_up)] == [playbook]


def test_an_inventory_from_before_a_replacement_gets_no_command_that_undoes_it():
    look = seen_with(FIVE, [*FIVE[:4], "n9"])
    assert codes(advised(look)) == ["not_in_inventory"]


def test_a_node_that_runs_is_never_told_to_take_another_id():
    connected = frozenset(["n1", "n2", "n3", "n9"])
    shown = {"peers": connected, "lifecycle": dict.fromkeys(connected, "ON_DUTY")}
    short = [member(node, FIVE, **shown) for node in ("n2", "n3")]
    grown = [member(node, [*FIVE, "n9"], **shown) for node in ("n1", "n9")]
    finding = advised(cluster(*short, *grown))[0]
    assert finding.code == "not_replaced"
    assert "n9" not in finding.sentence


@pytest.mark.parametrize("everyone, new", [(THREE, ["x", "y", "z"]), (FIVE, ["x", "y"])])
def test_hosts_that_replace_nobody_wait_until_the_replacement_is_done(everyone, new):
    (finding,) = advised(seen_with([*everyone[1:], *new], everyone, ["n1"]))
    assert finding.play.startswith("replace_node")
    assert f"Keep {', '.join(new[1:])} out of aether_nodes" in finding.sentence


def test_a_graceful_replacement_at_a_new_address_is_refused_beside_a_growth():
    look = replace(seen_with(FIVE, THREE, ["n2"]), moved=["n2"], empty_hosts=["n2"])
    want = Want("replace", replace="n2", gone=["n2"], moved=["n2"], misled=["n1", "n3"])
    assert not plan_changes(look, want).refusals
    (refusal,) = plan_changes(look, replace(want, drains=True)).refusals
    assert "Take n4, n5 out of aether_nodes" in refusal.sentence
    assert "Keep n4, n5 out" in advised(look, ["n1", "n3"])[0].sentence


@pytest.mark.parametrize("listed, is_even", [(FIVE[:4], True), (FIVE, False)])
def test_the_advice_to_add_a_host_says_when_another_one_is_needed(listed, is_even):
    (finding,) = advised(seen_with(listed, THREE))
    assert ("first add one more host" in finding.sentence) == is_even


def test_full_restart_removes_two_dead_members_of_five_as_the_refusal_says():
    look = seen_with(THREE, FIVE, ["n4", "n5"])
    options = {"remove": ["n4", "n5"], "gone": ["n4", "n5"], "unreachable": ["n4", "n5"]}
    (refusal,) = plan_changes(look, Want("remove", **options)).refusals
    assert "full_restart removes the members with the same options" in refusal.sentence
    assert [
        step.node for step in plan_changes(look, Want("full_restart", **options)).steps
    ] == THREE


def test_a_full_restart_leaves_out_the_dead_members_that_its_refusal_names():
    look = seen_with(THREE, FIVE, ["n4", "n5"])
    (refusal,) = plan_changes(look, Want("full_restart")).refusals
    dead = re.search(r"add -e aether_confirm_dead=(\S+)\.", refusal.sentence)[1].split(",")
    assert [
        step.node for step in plan_changes(look, Want("full_restart", gone=dead)).steps
    ] == THREE


def test_no_option_lets_a_full_restart_leave_one_member():
    want = Want("full_restart", remove=["n2", "n3"], allow_small=True)
    (refusal,) = plan_changes(seen_with(THREE, THREE), want).refusals
    assert (refusal.code, refusal.option) == ("small", None)


def test_a_removal_that_keeps_the_lists_succeeds_without_that_option_as_its_refusal_says():
    look = seen_with(FIVE, FIVE)
    (refusal,) = removing(look, "n4", "n5", keep_lists=True).refusals
    assert "leave out aether_keep_lists" in refusal.sentence
    assert removing(look, "n4", "n5").steps
