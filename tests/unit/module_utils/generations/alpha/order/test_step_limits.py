# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Borderline cases of the order of steps, and of the check directly before one."""

from dataclasses import replace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.plan import Step, Want
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.order import (
    ordering,
)
from support.clusters.builders import cluster, gone, member, stateless
from support.clusters.busy_model import BUSY, Busy
from support.clusters.order_model import FIVE, SEVEN, THREE, check_step, codes, order, plan_changes

CART = "org.example:cart:1.0.0"


def look_at(ids=THREE, down=(), **fields):
    running = frozenset(ids) - set(down)
    return cluster(
        *(gone(i) if i in down else member(i, ids, peers=running, **fields) for i in ids)
    )


def with_view(look, view):
    return replace(look, views=tuple(view if old.id == view.id else old for old in look.views))


def lists_of(*lengths):
    return {node: frozenset(SEVEN[:length]) for node, length in zip(SEVEN, lengths)}


def refusals(look, node, action, peers=THREE, **fields):
    return [finding.code for finding in check_step(look, Step(node, action, peers, **fields))]


@pytest.mark.parametrize(
    ("down", "action", "running", "expected"),
    [
        (["n2"], "stop", THREE, ["no_margin"]),
        (["n2"], "form", THREE, ["no_margin"]),
        (["n2", "n3"], "stop", THREE, []),
        (["n2", "n3"], "join", THREE, ["no_majority"]),
        (THREE, "stop", THREE, ["no_majority"]),
        (THREE, "stop", THREE[:2], []),
        (THREE, "form", (), []),
    ],
)
def test_only_a_node_that_is_surely_down_stops_unchecked(down, action, running, expected):
    assert refusals(look_at(down=down), "n3", action, running=running) == expected


def test_no_member_stops_that_another_needs_for_its_quorum():
    look = with_view(look_at(FIVE), member("n5", FIVE, peers=frozenset(["n1", "n2", "n5"])))
    assert refusals(look, "n2", "restart", FIVE) == ["no_margin"]
    assert refusals(look, "n3", "restart", FIVE) == []
    assert refusals(look, "n2", "stop", ("n1", "n3", "n4")) == ["no_margin"]


def test_a_member_that_is_out_of_sync_is_no_margin():
    assert refusals(with_view(look_at(), stateless("n3", THREE)), "n2", "stop") == ["no_margin"]


def test_no_member_starts_beside_one_that_is_out_of_sync():
    look = with_view(look_at(FIVE), stateless("n5", FIVE))
    assert refusals(look, "n2", "restart", FIVE) == ["out_of_sync"]
    assert refusals(look, "n2", "stop", FIVE) == []
    assert refusals(look, "n5", "restart", FIVE) == []
    assert refusals(look, "n2", "restart", FIVE[:4]) == []


@pytest.mark.parametrize(("drain", "expected"), [(True, ["vanished"]), (False, [])])
def test_no_drain_follows_the_loss_of_a_slice(drain, expected):
    assert refusals(look_at(), "n2", "restart", ran=(CART,), drain=drain) == expected


@pytest.mark.parametrize(
    ("lengths", "step", "problem"),
    [
        ((1, 2), Step("n2", "stop", ("n1",)), "no_margin"),
        ((3, 3, 3), Step("n3", "stop", SEVEN), ""),
        ((3, 3, 3), Step("n3", "restart", SEVEN), "no_margin"),
        ((3, 3, 3), Step("n3", "restart", FIVE), ""),
        ((5, 3, 3), Step("n3", "restart", FIVE), "no_margin"),
        ((7, 3, 3), Step("n3", "restart", FIVE), ""),
        ((3, 5, 5, 5, 5), Step("n2", "restart", THREE), "split"),
        ((3, 3, 5, 5, 5), Step("n3", "restart", THREE), ""),
    ],
)
def test_a_step_takes_no_quorum_and_allows_no_new_split(lengths, step, problem):
    assert ordering.unsafe(lists_of(*lengths), step, "n1") == problem


def test_only_hosts_that_need_maintenance_get_a_step():
    want = Want("restart", maintenance={"n1": "reboot", "n2": "", "n3": "patch"})
    reasons = [step.reason for step in plan_changes(look_at(), want).steps]
    assert reasons == ["n3: stop, patch, start.", "n1, the leader: stop, reboot, start."]


def test_only_the_named_members_restart():
    plan = plan_changes(look_at(), Want("restart", only=("n2",)))
    assert (codes(plan), order(plan), plan.notes) == ([], "n2", ())


def test_without_a_leader_the_oldest_member_may_restart_and_not_leave():
    look = look_at(leader=None, uptime=1000)
    assert refusals(look, "n1", "restart") == []
    assert refusals(look, "n1", "stop") == ["no_majority"]


def test_one_of_two_nodes_that_never_connected_may_stop():
    look = look_at(down=["n3"], ready=False, lifecycle={}, uptime=100)
    assert refusals(look, "n2", "stop") == []


@pytest.mark.parametrize(
    ("unknown", "want", "is_refused"),
    [
        ("old:8090", Want("replace", replace="n3", gone=("n3",)), False),
        ("n9", Want("replace", replace="n3", gone=("n3",)), True),
        ("old:8090", Want("start"), True),
    ],
)
def test_only_a_replacement_explains_an_address_in_a_peer_list(unknown, want, is_refused):
    look = look_at(down=["n3"], core_nodes=frozenset(["n1", "n2", unknown]))
    assert ("not_in_inventory" in codes(plan_changes(look, want))) is is_refused


def test_a_start_does_not_finish_a_growth():
    views = [member("n1", THREE, core_nodes=frozenset(FIVE), cluster_size=5), *look_at().views[1:]]
    look = cluster(*views, gone("n4"), gone("n5"))
    assert codes(plan_changes(look, Want("start"))) == ["grow"]
    assert codes(plan_changes(look, Want("restart"))) == []


@pytest.mark.parametrize(
    ("change", "nodes"),
    [
        (ordering.Change(FIVE[2:], stop=("n1", "n2")), "n3 n4 n5 n2 n1"),
        (ordering.Change(THREE, stop=("n5", "n4"), turns=("n1", "n3", "n2")), "n3 n2 n5 n4 n1"),
        (ordering.Change(FIVE, restart=("n2", "n5"), stop=("n5",)), "n2 n5"),
    ],
)
def test_the_leader_goes_last_and_no_member_restarts_only_to_stop(change, nodes):
    assert [step.node for step in change.steps(lists_of(5, 5, 5, 5, 5), "n1")] == nodes.split()


def test_a_single_node_has_no_short_list():
    assert ordering.short_lists(lists_of(2), THREE) == {}


@pytest.mark.parametrize(("before", "then", "sizes"), [(7, 3, [3]), (9, 3, [5, 3])])
def test_a_removal_of_many_goes_by_way_of_odd_sizes(before, then, sizes):
    ids = tuple(f"n{number}" for number in range(1, before + 1))
    plan = plan_changes(look_at(ids), Want("remove", remove=ids[then:]))
    assert list(dict.fromkeys(len(step.peers) for step in plan.steps)) == sizes


def test_only_the_leader_restarts_because_it_leads():
    look = Busy(THREE).observe(FIVE)
    usual = plan_changes(look, Want("add")).steps
    assert [step.node for step in usual if "it leads" in step.reason] == ["n1"]
    busy = plan_changes(look, BUSY).steps
    assert not any("it leads" in step.reason for step in busy)
    assert "starts first" in busy[0].reason
    assert "like the others" in busy[-1].reason


def test_a_growth_that_begins_with_a_join_or_needs_none_has_no_other_order():
    model = Busy(THREE)
    for step in plan_changes(model.observe(FIVE), Want("add")).steps:
        plan = plan_changes(model.observe(FIVE), BUSY)
        if step.action == "join":
            assert "No new node" not in plan.steps[0].reason
        model.follow(step)
    model.lists["n3"] = THREE
    assert "No new node" not in plan_changes(model.observe(FIVE), BUSY).steps[0].reason
