# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A busy cluster grows with a new node first, whatever the ids, and wherever it is interrupted."""

from dataclasses import replace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.plan import Step, Want
from hypothesis import given, settings
from hypothesis import strategies as st
from support.clusters.busy_model import BUSY, Busy
from support.clusters.order_model import FIVE, SEVEN, THREE, check_step, order, plan_changes


def plan_for(model, inventory, want=BUSY):
    plan = plan_changes(model.observe(inventory), want)
    assert plan.refusals == (), plan.summary()
    return plan


@st.composite
def growths(draw):
    """Members, one of which leads, and an inventory with more; ids and inventory in any order."""
    before = draw(st.sampled_from([3, 3, 4, 5, 7]))
    size = draw(st.integers(before + 1, 9))
    ids = draw(st.permutations([f"i-{letter}" for letter in "abcdefghi"]))[:size]
    members = tuple(ids[:before])
    inventory = tuple(draw(st.permutations(ids)))
    return members, draw(st.sampled_from(members)), inventory


def carry_out(model, inventory, steps):
    for step in steps:
        assert check_step(model.observe(inventory), step) == []
        model.follow(step)


@pytest.mark.lengthy
@settings(max_examples=80, deadline=None)
@given(growths())
def test_every_drain_has_room_and_the_new_node_is_drained_last(growth):
    members, leader, inventory = growth
    model = Busy(members, leader)
    plan = plan_for(model, inventory)
    first = plan.steps[0]
    if not first.has_short_list:
        assert plan.fallback == ()
        assert "No new node can start before a member restarts: " in first.reason
        first_follower = min(set(members) - {leader})
        has_candidate = any(new > first_follower for new in set(inventory) - set(members))
        assert not has_candidate or len(first.peers) % 2 == 0
    for step in plan.steps:
        if first.has_short_list:
            assert model.has_room_for(step)
            assert step is first or step.node != first.node or model.is_named_by_all(step.node)
        carry_out(model, inventory, [step])
    assert model.lists == dict.fromkeys(inventory, inventory)


@pytest.mark.lengthy
@settings(max_examples=25, deadline=None)
@given(growths(), st.booleans())
def test_a_stop_after_any_step_or_within_it_is_resumed(growth, is_within):
    members, leader, inventory = growth
    steps = plan_for(Busy(members, leader), inventory).steps
    for done in range(1, len(steps)):
        model = Busy(members, leader)
        carry_out(model, inventory, steps[:done])
        if is_within:
            model.stop(steps[done].node)
            model.elect()
        rest = plan_for(model, inventory).steps
        if len(inventory) - len(members) <= 2:  # else it may take another size in between
            assert len(rest) <= len(steps) - done + 1
        carry_out(model, inventory, rest)
        assert model.lists == dict.fromkeys(inventory, inventory)


@settings(max_examples=30, deadline=None)
@given(growths(), st.data())
def test_the_fallback_works_whoever_leads_by_then(growth, data):
    members, leader, inventory = growth
    fallback = plan_for(Busy(members, leader), inventory).fallback
    model = Busy(members, data.draw(st.sampled_from(members)))
    carry_out(model, inventory, fallback)
    assert not fallback or model.lists == dict.fromkeys(inventory, inventory)


@pytest.mark.parametrize(
    ("model", "inventory", "expected"),
    [
        (Busy(THREE), FIVE, "+n4 | n1 n2 +n5 n3 n4"),
        (Busy(THREE, "n3"), FIVE, "+n4 | n1 n2 +n5 n3 n4"),
        (Busy(THREE), (*THREE, "a4", "n5"), "+n5 | n1 n2 +a4 n3 n5"),
        (Busy(THREE), (*THREE, "n1b", "n2b"), "+n2b | n1 n2 +n1b n3 n2b"),
        (Busy(FIVE[:4]), FIVE, "+n5 | n1 n2 n3 n4 n5"),
        (Busy(FIVE), SEVEN, "+n6 | n1 n2 n3 +n7 n4 n5 n6"),
        (Busy(THREE), SEVEN, "+n4 | n1 n2 +n5 n3 n4 | n1 +n6 n2 n3 n4 n5 +n7"),
        (Busy(FIVE, instances=4), SEVEN, "n1 +n6 n2 n3 n4 n5 +n7"),
        (Busy(THREE, instances=2), FIVE, "n1 +n4 n2 n3 +n5"),
    ],
)
def test_orders_of_a_busy_cluster(model, inventory, expected):
    plan = plan_for(model, inventory)
    assert order(plan) == expected
    assert "No new node" not in plan.summary()[0]


def test_the_first_peer_list_lacks_the_present_leader():
    assert plan_for(Busy(THREE), FIVE).steps[0].peers == ("n2", "n3", "n4", "n5")
    assert plan_for(Busy(THREE, "n2"), FIVE).steps[0].peers == ("n1", "n3", "n4", "n5")


def test_a_resumed_growth_has_the_rest_of_the_same_order():
    steps = plan_for(Busy(THREE), FIVE).steps
    for done in range(1, len(steps) + 1):
        model = Busy(THREE)
        carry_out(model, FIVE, steps[:done])
        for want in (BUSY, Want("add")):  # the roles can resume it, too
            assert plan_for(model, FIVE, want).steps == steps[done:]


@pytest.mark.parametrize(
    ("inventory", "want", "expected", "why"),
    [
        (FIVE[:4], BUSY, "n1 +n4 n2 n3", "an odd number of members, not 4"),
        ((*THREE, "a4", "a5"), BUSY, "n1 +a4 n2 n3 +a5", "no new id sorts after"),
        (FIVE, replace(BUSY, new_node_first=False), "n1 +n4 n2 n3 +n5", "two steps on one host"),
    ],
)
def test_the_plan_says_why_a_member_restarts_first(inventory, want, expected, why):
    plan = plan_for(Busy(THREE), inventory, want)
    assert order(plan) == expected
    assert why in plan.summary()[0]


def test_a_member_that_is_down_comes_first():
    model = Busy(THREE)
    model.stop("n3")
    plan = plan_for(model, FIVE)
    assert order(plan) == "+n3 | n1 +n4 n2 n3 +n5"
    assert "a member is down" in plan.summary()[0]


def test_without_drains_no_count_is_lowered_and_no_restart_is_added():
    plan = plan_for(Busy(THREE), FIVE, replace(BUSY, drains=False))
    assert order(plan) == "n1 +n4 n2 n3 +n5"
    assert "No new node" not in plan.summary()[0]


@pytest.mark.parametrize(
    ("node", "leader", "refusals"),
    [("n4", "n1", []), ("n4", "n2", ["leader_list"]), ("n1b", "n1", ["leader_list"])],
)
def test_a_short_list_is_judged_again_before_the_start(node, leader, refusals):
    look = Busy(THREE, leader).observe((*THREE, node, "n5"))
    step = Step(node, "join", ("n2", "n3", node, "n5"), has_short_list=True)
    assert [refusal.code for refusal in check_step(look, step)] == refusals
