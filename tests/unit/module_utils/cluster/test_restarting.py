# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A full restart: which nodes start again, what is refused, and how an interrupted one goes on."""

from __future__ import annotations

from dataclasses import replace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.look import Look
from support.clusters.builders import cluster, gone, member, stateless
from hypothesis import given
from hypothesis import strategies as st
from support.clusters.restart_looks import FIVE, THREE, codes, healthy, plan_restart, started

PHASES = ["", "saved", "stopping", "formed", "restored"]


def test_members_leave_all_at_once():
    plan = plan_restart(healthy(FIVE), ["n4", "n5"])
    assert (started(plan), plan.save, codes(plan)) == (THREE, True, [])
    assert plan.steps[2].peers == tuple(THREE) and plan.steps[2].earlier == ("n1", "n2")
    assert "Then n1, n2, n3 start, one at a time, and the state is restored." in plan.summary()


def test_no_majority_is_needed():
    left = cluster(member("n1", FIVE, peers=frozenset(["n1"])), *[gone(i) for i in FIVE[1:]])
    plan = plan_restart(left, ["n4", "n5"], gone=["n4", "n5"])
    assert codes(plan) == [] and plan.save and started(plan) == THREE


def test_a_cluster_with_its_majority_needs_no_recovery():
    assert codes(plan_restart(healthy(FIVE), recover=True)) == ["has_majority"]
    assert codes(plan_restart(healthy(FIVE), recover=True, phase="stopping")) == []
    left = cluster(member("n1", FIVE, peers=frozenset(["n1"])), *[gone(i) for i in FIVE[1:]])
    plan = plan_restart(left, ["n4", "n5"], gone=["n4", "n5"], recover=True)
    assert codes(plan) == [] and "run site instead" in plan.story[-1]
    assert not plan.notes  # they are repeated after the recovery, when that advice comes too late


def test_the_host_of_each_member_that_starts_must_be_reachable():
    left = cluster(*[member(i, FIVE) for i in THREE], gone("n4"), gone("n5"))
    lost = ["n4", "n5"]
    assert codes(plan_restart(left, unreachable=lost)) == ["unreachable"]
    assert codes(plan_restart(left, unreachable=lost, limited=lost)) == []
    assert codes(plan_restart(left, unreachable=lost, phase="stopping")) == []


def test_no_node_runs_on_beside_the_new_cluster():
    assert codes(plan_restart(healthy(FIVE, THREE))) == ["not_in_inventory"]
    alone = healthy(FIVE, THREE, peers=frozenset(THREE))
    assert codes(plan_restart(alone)) == ["not_in_inventory"]
    assert codes(plan_restart(alone, gone=["n4"])) == ["not_in_inventory"]
    assert codes(plan_restart(alone, gone=["n4", "n5"])) == []


def test_who_is_declared_dead_must_be_dead():
    assert codes(plan_restart(healthy(FIVE), ["n4", "n5"], gone=["n4"])) == ["still_alive"]
    connected = healthy(FIVE, THREE)
    assert codes(plan_restart(connected, gone=["n4", "n5"])) == ["still_alive"]


def test_the_state_is_saved_before_a_lost_majority_is_noticed():
    """Afterwards nobody shows it any more."""
    dead = FIVE[2:]
    believing = cluster(*[member(i, FIVE) for i in FIVE[:2]], *[gone(i) for i in dead])
    plan = plan_restart(believing, dead, gone=dead, allow_small=True, allow_even=True)
    assert codes(plan) == [] and plan.save and "n3, n4, n5 is gone" in plan.notes[0]
    given = dict(gone=dead, phase="saved", allow_small=True, allow_even=True)
    assert codes(plan_restart(believing, dead, **given)) == ["still_alive"], "before the first stop"
    one_knows = cluster(member("n1", FIVE, peers=frozenset(FIVE[:2])), member("n2", FIVE), *[gone(i) for i in dead])
    assert codes(plan_restart(one_knows, dead, **given)) == []


@pytest.mark.parametrize(
    "everyone, removing, allow, expected",
    [
        (FIVE, ["n5"], {}, ["even"]),
        (FIVE, ["n5"], {"allow_even": True}, []),
        (THREE, ["n3"], {}, ["even", "small"]),
        (THREE, ["n3"], {"allow_small": True}, ["even"]),
        (THREE, ["n9"], {}, ["no_member"]),
        (["n%d" % n for n in range(1, 18)], [], {}, ["too_many"]),
    ],
)
def test_the_size_of_the_new_cluster(everyone, removing, allow, expected):
    assert codes(plan_restart(healthy(everyone), removing, **allow)) == expected


def test_retired_nodes_count_and_never_start():
    """Two of five cannot form a cluster."""
    seen = replace(healthy(FIVE, THREE, peers=frozenset(THREE)), retired=("n4", "n5"))
    plan = plan_restart(seen)
    assert codes(plan) == [] and started(plan) == THREE and plan.steps[0].peers == tuple(FIVE)
    assert "cannot_form" in codes(plan_restart(seen, ["n3"], allow_small=True))


def test_without_any_answer_there_is_nothing_to_save():
    down = cluster(*map(gone, THREE))
    assert codes(plan_restart(down)) == ["no_cluster"]
    assert codes(plan_restart(down, phase="stopping")) == []


@pytest.mark.parametrize("phase", ["stopping", "formed"])
def test_an_interrupted_restart_saves_nothing_again(phase):
    alone = member("n1", THREE, peers=frozenset(["n1"]), ready=False)
    plan = plan_restart(cluster(alone, gone("n2"), gone("n3")), phase=phase)
    assert not plan.save and started(plan) == THREE and codes(plan) == []
    assert phase in plan.summary()[0]


def test_a_cluster_that_has_formed_is_not_stopped_again():
    formed = plan_restart(healthy(THREE), phase="formed")
    assert (started(formed), formed.save, formed.done) == ([], False, False)
    assert formed.summary() == ["The nodes have restarted, and none stops again."]
    assert started(plan_restart(healthy(THREE), phase="stopping")) == THREE
    broken = cluster(member("n1", THREE), member("n2", THREE), stateless("n3", THREE))
    assert started(plan_restart(broken, phase="formed")) == THREE
    other_lists = plan_restart(healthy(FIVE), ["n4", "n5"], phase="formed")
    assert started(other_lists) == THREE


def test_run_again_when_the_members_have_left_it_changes_nothing():
    left = cluster(*[member(i, THREE) for i in THREE], gone("n4"), gone("n5"))
    plan = plan_restart(left, ["n4", "n5"])
    assert (plan.done, plan.save, started(plan), codes(plan)) == (True, False, [], [])
    assert plan.summary() == ["Nothing needs to change."]
    assert not plan_restart(healthy(THREE)).done, "a restart alone is wanted each time"


def test_a_node_that_an_interrupted_run_has_changed_is_no_obstacle():
    """It may have TLS already, which the others do not have yet."""
    half = cluster(gone("n1", "tls"), gone("n2"), gone("n3"))
    assert "tls" in codes(plan_restart(half)) and codes(plan_restart(half, phase="stopping")) == []


some = st.sets(st.sampled_from(FIVE))


@given(some, some, some, st.sampled_from(PHASES))
def test_all_that_stay_start_and_none_that_leaves(down, removing, dead, phase):
    up = frozenset(FIVE) - down
    views = [gone(i) if i in down else member(i, FIVE, peers=up) for i in FIVE]
    plan = plan_restart(cluster(*views), sorted(removing), sorted(dead & removing), phase=phase)
    assert started(plan) in ([], [i for i in FIVE if i not in removing])
    assert not (plan.save and plan.restore)
    if plan.save and not up:
        assert "no_cluster" in codes(plan)
