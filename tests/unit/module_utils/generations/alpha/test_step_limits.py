# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Borderline cases of the order of steps, and of the check directly before one."""

from dataclasses import replace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.plan import Step, Want
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha import ordering
from builders import cluster, gone, member, stateless
from test_changes import FIVE, SEVEN, THREE, check_step, codes, order, plan_changes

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


def test_a_member_that_is_out_of_sync_is_no_margin():
    assert refusals(with_view(look_at(), stateless("n3", THREE)), "n2", "stop") == ["no_margin"]


def test_no_member_starts_beside_one_that_is_out_of_sync():
    look = with_view(look_at(FIVE), stateless("n5", FIVE))
    assert refusals(look, "n2", "restart", FIVE) == ["out_of_sync"]
    assert refusals(look, "n2", "stop", FIVE) == []
    assert refusals(look, "n5", "restart", FIVE) == []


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
