# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plans are followed step by step in a model of a cluster, which knows the rules in its own way."""

from __future__ import annotations

import time
from dataclasses import replace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.look import Look
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.plan import Step, Want
from support.clusters.builders import EVIDENCE, cluster, gone, member, stateless
from hypothesis import given, settings
from hypothesis import strategies as st
from support.clusters.order_model import FIVE, MANY, Model, NINE, SEVEN, THREE, check_step, codes, order, plan_changes


# --- the model ------------------------------------------------------------------------------------


def follow(model, ids, want, most=99):
    """Follow the plan for at most so many steps; returns it."""
    plan = plan_changes(model.observe(ids), want)
    assert plan.refusals == (), plan.summary()
    touched = [(s.peers, s.node) for s in plan.steps if s.node not in model.empty]
    assert len(touched) == len(set(touched)), "each node once with the same lists"
    for step in plan.steps[:most]:
        assert check_step(model.observe(ids), step) == []
        model.follow(step)
    return plan


@st.composite
def changes_of_size(draw):
    """A cluster with up to two members down or out of sync, the inventory, and what is wanted."""
    before, then = draw(st.integers(3, 9)), draw(st.integers(3, 9))
    nodes = NINE[:before]
    ill = draw(st.lists(st.sampled_from(nodes), max_size=min(2, (before - 1) // 2), unique=True))
    empty = ill[: draw(st.integers(0, len(ill)))]
    up = [i for i in nodes if i not in ill or i in empty]
    model = Model(
        {i: nodes for i in up}, draw(st.sampled_from([i for i in up if i not in empty])), empty
    )
    verb = (
        "add"
        if then > before
        else "remove" if then < before else draw(st.sampled_from(["restart", "start"]))
    )
    return (
        model,
        NINE[: max(before, then)],
        Want(verb, remove=NINE[then:before], allow_even=True),
        NINE[:then],
    )


@settings(max_examples=250, deadline=None)
@given(changes_of_size(), st.lists(st.tuples(st.integers(0, 12), st.booleans()), max_size=2))
def test_every_change_is_safe_at_every_moment_and_wherever_it_is_interrupted(change, interruptions):
    model, inventory, want, wanted = change
    running = len(model.lists) - len(model.empty)
    if (
        set(NINE[: len(wanted)]) <= set(model.lists) - model.empty
        and running - 1 <= len(model.lists["n1"]) // 2
    ):
        # Those that leave are down or out of sync, and without them nobody can restart.
        assert codes(plan_changes(model.observe(inventory), want)) == ["no_margin"]
        return
    for steps, in_the_middle in interruptions:
        plan = follow(model, inventory, want, most=steps)
        # Of eight or nine it could be a leaving one that is needed.
        if in_the_middle and len(inventory) <= 7 and steps < len(plan.steps):
            model.stop(plan.steps[steps].node)
            model.elect()
    follow(model, inventory, want)
    assert model.lists == {i: wanted for i in wanted} and not model.empty
    if want.change != "restart":
        assert plan_changes(model.observe(inventory), replace(want, disabled=want.remove)).done


def test_an_interrupted_change_goes_on_with_the_rest_of_the_same_plan():
    for before, then in ((3, 5), (5, 7), (7, 5), (5, 3), (4, 3)):
        inventory, want = NINE[: max(before, then)], Want(
            "add" if then > before else "remove", remove=NINE[then:before]
        )
        whole = plan_changes(
            Model({i: NINE[:before] for i in NINE[:before]}).observe(inventory), want
        ).steps
        for done in range(len(whole)):
            model = Model({i: NINE[:before] for i in NINE[:before]})
            follow(model, inventory, want, most=done)
            stopped = tuple(s.node for s in whole[:done] if s.action == "stop")
            assert (
                plan_changes(model.observe(inventory), replace(want, disabled=stopped)).steps
                == whole[done:]
            )


# --- examples -------------------------------------------------------------------------------------


def healthy(nodes, ids=None, **differs):
    """Members that run and see each other; the others of ``ids`` do not run."""
    views = {i: member(i, nodes, **differs) for i in nodes}
    return cluster(*[views.get(i, gone(i)) for i in ids or nodes])


def without(*down, nodes=FIVE, ids=None):
    """A cluster in which these members are down."""
    up = [i for i in nodes if i not in down]
    seen = dict(peers=frozenset(up), leader=up[0], lifecycle=dict.fromkeys(up, "ON_DUTY"))
    return cluster(*[member(i, nodes, **seen) if i in up else gone(i) for i in ids or nodes])


def add(**more):
    return Want("add", **more)


def remove(*leaving, **more):
    return Want("remove", remove=leaving, **more)


def outcome(seen, want):
    """The order, or the codes of the refusals."""
    plan = plan_changes(seen, want)
    assert not (plan.steps and plan.refusals)
    return order(plan) or " ".join(codes(plan))


@pytest.mark.parametrize(
    "seen, want, expected",
    [
        (healthy(THREE, FIVE), add(), "n1 +n4 n2 n3 +n5"),
        (healthy(FIVE, SEVEN), add(), "n1 +n6 n2 n3 n4 n5 +n7"),
        (healthy(THREE, SEVEN), add(), "n1 +n4 n2 n3 +n5 | n1 +n6 n2 n3 n4 n5 +n7"),
        (healthy(THREE, FIVE, leader="n3"), add(), "n1 +n4 n2 n3 +n5"),
        (healthy(THREE, NINE[:4]), add(allow_even=True), "n1 +n4 n2 n3"),
        (healthy(SEVEN), remove("n6", "n7"), "n2 n3 -n6 n4 n5 n1 -n7"),
        (healthy(FIVE), remove("n4", "n5"), "n2 -n4 n3 n1 -n5"),
        (healthy(FIVE), remove("n1", "n2"), "n4 -n1 n5 n3 -n2"),
        (healthy(THREE), remove("n3", allow_even=True, allow_small=True), "n2 n1 -n3"),
        (healthy(FIVE), Want("restart"), "n2 n3 n4 n5 n1"),
        (healthy(FIVE), Want("restart", only=("n1", "n4")), "n4 n1"),
        (healthy(FIVE), Want("upgrade", outdated=("n1", "n4")), "n4 n1"),
        (healthy(FIVE), Want("start"), ""),
    ],
)
def test_orders(seen, want, expected):
    """The growths are those that were run on the product, docs/product.md 2."""
    assert outcome(seen, want) == expected


@pytest.mark.parametrize(
    "before, then, sizes",
    [(3, 9, [5, 7, 9]), (3, 15, [5, 7, 11, 15]), (15, 3, [7, 3]), (15, 5, [7, 5]), (9, 3, [5, 3])],
)
def test_large_clusters_change_by_way_of_odd_sizes_within_seconds(before, then, sizes):
    nodes, inventory = MANY[:before], MANY[: max(before, then)]
    want = Want("add" if then > before else "remove", remove=MANY[then:before])
    began = time.process_time()
    plan = plan_changes(healthy(nodes, inventory), want)
    assert time.process_time() - began < 5
    assert list(dict.fromkeys(len(step.peers) for step in plan.steps)) == sizes


def test_more_than_fifteen_members_are_for_those_who_know_better():
    seen = healthy(MANY[:15], MANY)
    (refusal,) = plan_changes(seen, add()).refusals
    assert "More than 15 members were never tried" in refusal.sentence
    assert plan_changes(seen, add(allow_large=True)).steps


LEADERLESS = cluster(*[member(i, FIVE, leader=None) for i in FIVE[:4]], stateless("n5", FIVE))


@pytest.mark.parametrize(
    "seen, want, expected",
    [
        (healthy(THREE, NINE[:4]), add(), "even"),
        (healthy(MANY[:15], MANY), add(), "too_many"),
        (healthy(NINE[:1], THREE), add(), "no_majority"),
        (cluster(*map(gone, THREE)), add(), "no_cluster"),
        (without("n3", nodes=THREE, ids=NINE[:2]), add(), "not_in_inventory"),
        (healthy(THREE, peers=frozenset(FIVE)), add(), "connected_stranger"),
        (healthy(FIVE), remove("n5"), "even"),
        (healthy(THREE), remove("n3"), "even small"),
        (healthy(THREE), remove("n2", "n3"), "small"),
        (healthy(THREE), remove("n2", "n3", allow_small=True), "small"),
        (healthy(THREE), remove("n9"), "no_member"),
        (healthy(THREE), remove(), "no_name"),
        (healthy(THREE), remove(*THREE), "all"),
        (healthy(THREE, FIVE), Want("start"), "grow"),
        (healthy(THREE, FIVE), Want("restart"), "grow"),
        (cluster(*map(gone, NINE[:4])), Want("start"), "even"),
        (cluster(*[gone(i, "tls") for i in THREE]), Want("start"), "tls tls tls"),
        (LEADERLESS, Want("start"), "no_majority"),
        (cluster(member("n1", THREE, node_id="x"), ids=THREE), Want("start"), "foreign"),
    ],
)
def test_refusals(seen, want, expected):
    assert outcome(seen, want) == expected


def test_the_plan_tells_why():
    plan = plan_changes(healthy(THREE, SEVEN), add())
    first, *_others = plan.summary()
    why = "it leads, and new nodes get in sync only when the leader's list names them."
    assert first == "1. n1 restarts with the peer list n1, n2, n3, n4, n5: " + why
    assert plan_changes(healthy(THREE), add()).summary() == ["Nothing needs to change."]
    refused = plan_changes(healthy(THREE), remove("n3"))
    assert refused.summary() == [r.sentence for r in refused.refusals]


def test_a_step_is_the_same_after_it_was_data():
    for step in plan_changes(cluster(*map(gone, THREE)), Want("start")).steps:
        assert Step.from_data(step.as_data()) == step


def test_a_cluster_forms_one_node_after_the_other():
    seen = cluster(*map(gone, THREE))
    assert outcome(seen, Want("upgrade")) == "*n1 *n2 *n3", "with the release of the inventory"
    assert outcome(seen, Want("start")) == "*n1 *n2 *n3"
    assert plan_changes(seen, Want("start")).steps[2].earlier == ("n1", "n2")
    assert outcome(seen, Want("start", unreachable=("n2",))) == "unreachable"


def test_members_that_are_down_start_whatever_the_verb():
    seen = without("n3", "n4")
    assert outcome(seen, Want("start")) == "+n3 +n4"
    assert outcome(seen, Want("restart")) == "+n3 +n4 n2 n5 n1"
    assert outcome(seen, Want("upgrade", outdated=("n3", "n5"))) == "+n3 +n4 n5"
    assert outcome(seen, remove("n4", "n5")) == "-n4 +n3 n2 n1 -n5"
    assert outcome(without("n3", nodes=THREE, ids=FIVE), add()) == "+n3 | n1 +n4 n2 n3 +n5"


def test_only_a_start_leaves_out_a_member_whose_host_cannot_be_reached():
    plan = plan_changes(without("n3", "n4"), Want("start", unreachable=("n3",)))
    assert order(plan) == "+n4" and plan.notes[0] == "Unreachable, and still down: n3."
    assert len(plan.notes) == 2 and "the playbook ends with an error" in plan.notes[1]
    assert outcome(without("n3"), Want("restart", unreachable=("n3",))) == "unreachable"
    assert outcome(without("n3"), Want("restart", unreachable=("n3",), limited=("n3",))) == "left_out"


def test_an_interrupted_restart_goes_on_where_it_was():
    seen = cluster(*[member(i, FIVE, uptime=100 if i in ("n2", "n3") else 5000) for i in FIVE])
    plan = plan_changes(seen, Want("restart", restarted_within=600))
    assert order(plan) == "n4 n5 n1"
    assert plan.steps[-1].reason == "n1 restarts last, because it leads."
    assert outcome(seen, Want("restart")) == "n2 n3 n4 n5 n1"


def test_a_dead_member_is_replaced():
    dead = Want("replace", replace="n5", gone=("n5",))
    assert outcome(without("n5"), dead) == "+n5", "under its old id no peer list changes"
    assert outcome(healthy(FIVE), dead) == "", "the new host runs already"
    moved = Want("replace", replace="n5", gone=("n5",), misled=tuple(FIVE[:4]))
    assert outcome(without("n5"), moved) == "+n5 n2 n3 n4 n1", "the others learn its new address"
    assert "old address" in plan_changes(healthy(FIVE), moved).steps[0].reason
    other_id = without("n5", ids=(*FIVE[:4], "n9"))
    why = "the others restart when the cluster has a member to spare again"
    assert outcome(other_id, dead) == "n1 +n9 n2 n3 n4", why
    assert plan_changes(other_id, dead).steps[0].peers == (*FIVE[:4], "n9")
    dead = Want("replace", replace="n3", gone=("n3",))
    assert outcome(without("n3", nodes=THREE, ids=("n1", "n2", "n9")), dead) == "no_margin"


def test_two_nodes_with_one_id_never_run():
    """Its old host was named with a typing error, so nothing was disabled there."""
    assert outcome(without("n5"), Want("replace", replace="n5")) == "not_fenced"
    fresh = Want("replace", replace="n5", disabled=("n5",))  # the new host
    assert outcome(without("n5"), fresh) == "not_fenced"
    seen = cluster(*[member(i, FIVE) for i in FIVE[:4]], gone("n5"))
    assert outcome(seen, Want("replace", replace="n5", gone=("n5",))) == "still_alive"
    assert outcome(seen, Want("replace", replace="n5", gone=("n5",), to_fence=True)) != "still_alive"
    assert outcome(without("n5"), Want("replace")) == "no_name"


def test_a_member_that_is_down_when_it_leaves_cannot_come_back():
    seen, lost = without("n5"), dict(unreachable=("n5",))
    plan = plan_changes(seen, remove("n4", "n5"))
    assert order(plan) == "-n5 n2 n3 n1 -n4" and "disabled" in plan.steps[0].reason
    assert outcome(seen, remove("n4", "n5", **lost)) == "dead"
    assert outcome(seen, remove("n4", "n5", gone=("n5",), **lost)) == "n2 n3 n1 -n4"
    assert outcome(healthy(FIVE), remove("n4", "n5", gone=("n5",))) == "still_alive"


def test_retired_members_count_in_every_list_and_never_as_running():
    kept = plan_changes(healthy(SEVEN), remove("n6", "n7", keep_lists=True))
    assert order(kept) == "-n6 -n7"
    assert kept.notes == ("5 of the 7 nodes in the peer lists run: the cluster can lose 1.",)
    assert outcome(healthy(FIVE), remove("n4", "n5", keep_lists=True)) == "no_margin_kept"
    four = replace(without("n5", ids=FIVE[:4]), retired=("n5",))
    assert outcome(four, Want("start")) == "" and outcome(four, Want("restart")) == "n2 n3 n4 n1"
    assert outcome(four, remove("n4", allow_even=True)) == "no_margin_kept"
    assert outcome(without("n5"), add()) == "+n5", "it comes back, and no peer list changes"


def test_nodes_out_of_sync_come_first_and_never_two_at_once():
    views = [member(i, FIVE) for i in FIVE]
    one = cluster(*views[:3], stateless("n4", FIVE), views[4])
    assert outcome(one, Want("restart")) == "n4 n2 n3 n5 n1"
    two = cluster(*views[:3], stateless("n4", FIVE), stateless("n5", FIVE))
    assert outcome(two, Want("start")) == "-n5 n4 +n5"
    needed = cluster(member("n1", FIVE), member("n2", THREE), stateless("n3", THREE), ids=FIVE)
    assert outcome(needed, add()) == "no_margin", "n1 has no quorum without n3"


def test_a_new_node_that_was_started_by_hand_waits_for_the_leaders_list():
    old = [member(i, THREE, peers=frozenset(FIVE[:4])) for i in THREE]
    seen = cluster(*old, stateless("n4", FIVE), gone("n5"))
    assert outcome(seen, add()) == "-n4 n1 +n4 n2 n3 +n5"


@pytest.mark.parametrize("written_since", [(), (("threshold x", "1/2"),)])
def test_a_member_whose_state_nobody_else_shows_is_never_restarted(written_since):
    """After a power loss two formed an empty cluster; the third is cut off with the only state."""
    two = dict(peers=frozenset(["n1", "n2"]), lifecycle={"n1": "ON_DUTY", "n2": "ON_DUTY"})
    empty = [member(i, THREE, evidence=written_since, **two) for i in ("n1", "n2")]
    seen = cluster(*empty, member("n3", THREE, peers=frozenset(["n3"]), leader=None))
    for verb in ("start", "restart"):
        (refusal,) = plan_changes(seen, Want(verb)).refusals
        assert refusal.code == "only_copy" and "only on n3," in refusal.sentence
    assert check_step(seen, Step("n3", "restart", THREE)) != []


# --- without a majority ---------------------------------------------------------------------------


def silent(node, uptime, nodes=THREE):
    """Runs without a majority and shows nothing, or nothing any more."""
    alone = dict(ready=False, leader=None, peers=frozenset([node]), lifecycle={}, evidence=())
    return member(node, nodes, uptime=uptime, **alone)


@pytest.mark.parametrize(
    "survivor", [silent("n1", 9000), member("n1", THREE, peers=frozenset(["n1"]), uptime=9000)]
)
def test_the_survivor_of_a_lost_majority_runs_on(survivor):
    down = cluster(survivor, gone("n2"), gone("n3"))
    plan = plan_changes(down, Want("start"))
    assert order(plan) == "*n2 *n3" and plan.steps[1].earlier == ("n1", "n2")
    assert all(check_step(down, step) == [] for step in plan.steps)
    assert [r.code for r in check_step(down, Step("n1", "restart", THREE))] == ["no_majority"]
    assert outcome(down, Want("restart")) == "no_majority"
    assert outcome(down, Want("start", unreachable=("n2", "n3"))) == "no_majority"
    returned = cluster(survivor, silent("n2", 42), silent("n3", 40))
    assert outcome(returned, Want("start")) == "-n3 *n2 *n3"


def test_nodes_that_started_together_and_did_not_connect_start_one_after_the_other():
    seen = cluster(silent("n1", 50), silent("n2", 55), silent("n3", 52))
    plan = plan_changes(seen, Want("start"))
    assert order(plan) == "-n1 *n3 *n1" and plan.steps[1].earlier == ("n2",)
    assert check_step(seen, plan.steps[0]) == []


def test_members_that_elect_no_leader_get_one_after_a_restart_of_the_oldest():
    """They wait for a vote that nobody repeats (docs/product.md 2)."""

    def unled(*uptimes):
        return cluster(*[member(i, THREE, leader=None, uptime=u) for i, u in zip(THREE, uptimes)])

    assert order(plan_changes(unled(70, 90, 40), Want("start"))) == "n2"
    assert check_step(unled(71, 91, 41), Step("n2", "restart", THREE)) == []
    assert check_step(unled(71, 91, 41), Step("n3", "restart", THREE)) != []
    assert outcome(unled(70, 90, 40), Want("restart")) == "no_majority"
    assert outcome(unled(70, 90, 10), Want("start")) == "no_majority"  # the election may still run
    unshown = [member(i, THREE, leader=None, has_leader=False, ready=False, uptime=90) for i in THREE]
    assert check_step(cluster(*unshown), Step("n1", "restart", THREE)) != []


@pytest.mark.parametrize(("evidence", "plan"), [((), "n1"), ((("threshold x", "1/2"),), "only_copy")])
def test_a_new_cluster_whose_first_write_reached_one_member_gets_a_restart_too(evidence, plan):
    """Nothing is lost, unless that member shows more than that it is on duty."""
    new = dict(leader=None, lifecycle={}, evidence=())
    written = dict(new, lifecycle={"n2": "ON_DUTY"}, evidence=evidence)
    views = [member(i, THREE, uptime=age, **(written if i == "n2" else new)) for i, age in zip(THREE, (90, 80, 70))]
    assert outcome(cluster(*views), Want("start")) == plan


def test_a_new_cluster_without_its_first_member_gets_a_leader_when_that_starts():
    """All hosts lost power, and the first one did not return."""
    two = dict(peers=frozenset(["n2", "n3"]), leader=None, lifecycle={"n2": "ON_DUTY", "n3": "ON_DUTY"}, evidence=())

    def unled(uptime):
        return cluster(gone("n1"), *[member(i, THREE, uptime=uptime, **two) for i in ("n2", "n3")])

    assert order(plan_changes(unled(90), Want("start"))) == "*n1"
    assert outcome(unled(10), Want("start")) == "no_majority"  # the election may still run
    assert outcome(unled(90), Want("restart")) == "no_majority"


def test_a_growth_that_lost_its_majority_goes_on_after_a_start():
    """The leader had the longer list already when n3 died."""
    two = dict(peers=frozenset(["n1", "n2"]))
    seen = cluster(member("n1", FIVE, **two), member("n2", THREE, **two), *map(gone, FIVE[2:]))
    assert outcome(seen, add()) == "no_majority" and outcome(seen, Want("start")) == "*n3"
    assert plan_changes(seen, Want("start")).steps[0].peers == THREE


# --- right before a step --------------------------------------------------------------------------

FOUR_AND_EMPTY = cluster(*[member(i, FIVE) for i in FIVE[:4]], stateless("n5", FIVE))
TWO_AND_EMPTY = cluster(*[member(i, THREE) for i in THREE[:2]], stateless("n3", THREE))
MORE = EVIDENCE + (("blueprint a:b:1.0.0", "1"),)
# n5 leaves, and does not see n2, which has restarted without it.
LEFT = dict.fromkeys([*THREE, "n5"], "ON_DUTY")
LEAVING = cluster(
    *[member(i, THREE, lifecycle=LEFT) for i in THREE[:2]],
    member("n3", FIVE, lifecycle=LEFT),
    member("n5", FIVE, lifecycle=LEFT, peers=frozenset(["n1", "n3", "n5"])),
)


@pytest.mark.parametrize(
    "seen, step, expected",
    [
        (healthy(THREE), Step("n2", "restart", THREE), []),
        (without("n3", nodes=THREE), Step("n2", "restart", THREE), ["no_margin"]),
        (without("n3", nodes=THREE), Step("n3", "stop", THREE[:2]), []),
        (without("n3", "n5"), Step("n2", "restart", FIVE), ["no_margin"]),
        (healthy(THREE, FIVE), Step("n4", "join", FIVE), ["leader_list"]),
        (LEAVING, Step("n3", "restart", THREE), ["no_margin", "cut_off"]),
        (LEAVING, Step("n5", "stop", THREE), []),
        (FOUR_AND_EMPTY, Step("n2", "restart", FIVE), ["out_of_sync"]),
        (FOUR_AND_EMPTY, Step("n5", "restart", FIVE), []),
        (TWO_AND_EMPTY, Step("n2", "restart", THREE), ["no_margin", "out_of_sync"]),
        (
            Model({"n1": FIVE, "n2": THREE, "n3": THREE, "n4": FIVE}).observe(FIVE),
            Step("n5", "join", FIVE),
            ["split"],
        ),
        (
            cluster(*[member(i, FIVE) for i in FIVE[:4]], member("n5", FIVE, evidence=MORE)),
            Step("n5", "restart", FIVE),
            ["only_copy"],
        ),
    ],
)
def test_a_step_is_judged_again(seen, step, expected):
    """A member may have died since the plan was made."""
    assert [r.code for r in check_step(seen, step)] == expected


def test_an_api_without_lists_leader_and_lifecycle():
    bare = dict(leader=None, lifecycle={}, evidence=(), core_nodes=frozenset(), cluster_size=0)
    bare.update(has_lists=False, has_leader=False, has_lifecycle=False)
    seen = healthy(THREE, FIVE, **bare).with_disk_lists({i: THREE for i in THREE})
    assert outcome(seen, add()) == "n1 +n4 n2 n3 +n5"
    assert check_step(seen, plan_changes(seen, add()).steps[0]) == []
    assert outcome(healthy(FIVE, **bare), Want("restart")) == "n2 n3 n4 n5 n1"
    assert outcome(healthy(FIVE, **bare), remove("n4", "n5")) == "n2 -n4 n3 n1 -n5"
