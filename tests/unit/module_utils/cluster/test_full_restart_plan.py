# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Whose word makes a node dead, and when a full restart stops the nodes."""

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members import full_restart
from support.clusters.builders import cluster, gone, member
from support.clusters.restart_looks import FIVE, THREE, codes, healthy, plan_restart, started

LOST = ["n4", "n5"]
SURVIVOR = cluster(member("n1", THREE, peers=frozenset(["n1"])), gone("n2"), gone("n3"))


@pytest.mark.parametrize("phase", ["", "saved"])
@pytest.mark.parametrize("connected", [["n1"], ["n2", "n3"], []])
def test_with_a_majority_every_member_must_have_lost_a_dead_node(connected, phase):
    views = [member(i, FIVE, peers=frozenset(FIVE if i in connected else THREE)) for i in THREE]
    plan = plan_restart(cluster(*views, *map(gone, LOST)), LOST, gone=LOST, phase=phase)
    assert codes(plan) == (["still_alive"] if connected else [])


def test_a_node_that_answers_is_not_dead_without_a_majority_either():
    views = [member(i, FIVE, peers=frozenset([i])) if i in ("n1", "n4") else gone(i) for i in FIVE]
    assert codes(plan_restart(cluster(*views), LOST, gone=LOST)) == ["still_alive"]


def test_all_nodes_have_stopped_before_the_first_starts():
    plan = plan_restart(healthy(THREE))
    assert plan.anew
    assert [step.all_stopped for step in plan.steps] == [True] * 3


@pytest.mark.parametrize(("phase", "starts"), [("", []), ("formed", []), ("stopping", THREE)])
def test_a_removal_that_is_done_stops_no_node(phase, starts):
    look = cluster(*healthy(THREE).views, *map(gone, LOST))
    plan = plan_restart(look, LOST, phase=phase)
    assert (codes(plan), started(plan), plan.save) == ([], starts, False)
    assert bool(plan.story) is bool(phase)


def test_a_new_cluster_with_an_unhealthy_member_forms_again():
    look = cluster(*healthy(THREE).views[:2], member("n3", THREE, ready=False))
    assert started(plan_restart(look, phase="formed")) == THREE


@pytest.mark.parametrize(("phase", "refusals"), [("", ["unauthorized"]), ("stopping", [])])
def test_only_an_interrupted_restart_explains_another_key(phase, refusals):
    look = cluster(*healthy(THREE).views[:2], gone("n3", "unauthorized"))
    assert codes(plan_restart(look, phase=phase)) == refusals


@pytest.mark.parametrize(
    ("look", "want", "advice"),
    [
        (healthy(THREE), {}, {full_restart.AVOID_DOWNTIME}),
        (SURVIVOR, {}, set()),
        (SURVIVOR, {"recover": True}, {full_restart.AVOID_RECOVERY}),
        (healthy(THREE), {"recover": True, "phase": "stopping"}, set()),
    ],
)
def test_a_gentler_way_is_advised_while_it_is_open(look, want, advice):
    story = plan_restart(look, **want).story
    assert {full_restart.AVOID_DOWNTIME, full_restart.AVOID_RECOVERY} & set(story) == advice
    assert ("interrupted" in story[0]) is ("phase" in want)
