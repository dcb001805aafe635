# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The replacement of a member under its old id at a new address: the order, and each step."""

from __future__ import annotations

from dataclasses import replace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.plan import Step, Want
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.order.changes import (  # noqa: E501
    plan_changes,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.report.closing_notes import (
    changed_members,
    dry_run_line,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run.urgent_restart import (
    build_own_part,
)
from support.clusters.builders import cluster, gone, member, stateless
from support.plays.planned_runs import run_with

THREE = ("n1", "n2", "n3")
FIVE = (*THREE, "n4", "n5")
SIGNS = {"restart": "", "join": "+", "stop": "-", "prepare": "<", "finish": ">"}
EVERYTHING = {
    "aether_graceful": True,
    "aether_drain": "always",
    "aether_pause": "5",
    "aether_before_member": "before.yml",
    "aether_after_member": "after.yml",
}


def steps_for(ids, moved, state="down", informed=(), **more):
    """``state``: of the new node. ``informed``: members that an earlier run has restarted."""
    others = [node for node in ids if node != moved]
    running = others if state == "down" else list(ids)
    seen = {"peers": frozenset(running), "leader": min(others)}
    views = {node: member(node, ids, **seen) for node in running}
    if state == "down":
        views[moved] = gone(moved)
    elif state == "out of sync":
        views[moved] = stateless(moved, ids, **seen)
    misled = [node for node in others if node not in informed]
    want = Want("replace", replace=moved, gone=[moved], misled=misled, moved=[moved])
    want = replace(want, **{"graceful_or_hooked": ids, **more})
    plan = plan_changes(cluster(*(views[node] for node in ids)), want)
    assert not plan.refusals
    return plan.steps


def order(*arguments, **options):
    """``n2!``: restarts at once. ``n2?``: later, and also without a drain."""

    def mark(step):
        return "!" if step.is_urgent else "?" * (step.skips_drain and step.action == "restart")

    steps = steps_for(*arguments, **options)
    return " ".join(SIGNS[step.action] + step.node + mark(step) for step in steps)


@pytest.mark.parametrize(
    ("ids", "moved", "expected"),
    [
        (THREE, "n1", "<n2 +n1 n2! >n1 n3?"),
        (THREE[::-1], "n1", "<n2 +n1 n2! >n1 n3?"),
        (THREE, "n2", "<n3 +n2 n3! >n2 n1"),
        (THREE, "n3", "<n2 +n3 n2! >n3 n1"),
        (FIVE, "n1", "n3 n4 n5 n2 +n1"),
        (FIVE, "n3", "n2 n4 n5 n1 +n3"),
        (FIVE, "n5", "n2 n3 n4 n1 +n5"),
    ],
)
def test_the_new_node_keeps_its_quorum(ids, moved, expected):
    assert order(ids, moved) == expected


def test_without_a_load_balancer_or_hooks_no_step_is_added():
    assert order(THREE, "n2", graceful_or_hooked=()) == "+n2 n3! n1"


def test_no_drain_that_must_succeed_runs_while_the_new_node_is_cut_off():
    assert order(THREE, "n2", must_drain=True) == "<n3 +n2 n3! >n2 n1?"


@pytest.mark.parametrize(
    ("ids", "state", "informed", "expected"),
    [
        (THREE, "out of sync", (), "-n2 <n3 +n2 n3! >n2 n1"),
        (THREE, "in sync", (), "-n2 <n3 +n2 n3! >n2 n1"),
        (THREE, "in sync", ["n3"], "n1"),
        (THREE, "in sync", ["n1"], "n3?"),
        (THREE, "out of sync", ["n3"], "n2 n1"),
        (FIVE, "down", ["n3", "n4"], "n5 n1 +n2"),
        (FIVE, "out of sync", (), "-n2 n3 n4 n5 n1 +n2"),
        (FIVE, "in sync", ["n3"], "-n2 n4 n5 n1 +n2"),
        (FIVE, "in sync", ["n3", "n4"], "n5? n1"),
    ],
)
def test_a_run_resumes(ids, state, informed, expected):
    assert order(ids, "n2", state, informed) == expected


def test_a_running_member_whose_address_is_only_written_differently_is_not_stopped():
    steps = steps_for(THREE, "n2", graceful_or_hooked=())
    also_moved = replace(Want("replace", replace="n2", gone=["n2"]), misled=["n1", "n3"])
    views = [member(node, THREE, peers=frozenset(["n1", "n3"])) for node in ("n1", "n3")]
    look = cluster(views[0], gone("n2"), views[1])
    assert plan_changes(look, replace(also_moved, moved=["n2", "n3"])).steps == steps


def test_the_plan_says_what_it_leaves_out():
    reasons = [step.reason for step in steps_for(THREE, "n2")]
    assert reasons[2].startswith("n3 restarts at once, without a drain or a pause")


def test_the_closing_lines_name_only_what_happens_to_nodes():
    steps = steps_for(THREE, "n2")
    assert changed_members(steps, THREE, []) == ["Changed: restarted n1, n3; started n2."]
    assert dry_run_line(steps, THREE, []).endswith(
        "n2 would be started. n1, n3 would be restarted."
    )


def built(planned: Step, variables=EVERYTHING):
    running = ("n1", "n3") if planned.action in ("prepare", "join") else THREE
    step = replace(planned, host="n2", running=running, count=5, drain=planned.action == "restart")
    return build_own_part(run_with(step, change="replace", members=THREE), step, variables)


def test_nothing_waits_between_the_start_and_the_restart():
    _prepare, start, restart, _finish, _later = map(built, steps_for(THREE, "n2"))
    assert not (start.after_hook or start.starts_keeper or start.returns_to_balancer)
    assert not (start.waits or start.quorum_after or start.graceful)
    assert not (restart.waits or restart.quorum_before or restart.before_hook)
    assert not (restart.leaves_balancer or restart.leaves_during_drain or restart.drains_first)
    assert built(steps_for(THREE, "n2")[1], {"aether_graceful": True}).is_plain


def test_each_hook_runs_once_and_each_member_returns_to_the_load_balancer():
    prepare, start, restart, finish, _later = map(built, steps_for(THREE, "n2"))
    assert prepare.leaves_balancer and not (prepare.state or finish.state)
    for first, second in ((prepare, restart), (start, finish)):
        assert (first.before_hook, first.after_hook) == ("before.yml", "")
        assert (second.before_hook, second.after_hook) == ("", "after.yml")
        assert first.hook_action == second.hook_action
        assert second.waits_for_balancer and not first.returns_to_balancer
        assert "after-hook" in first.unfinished_at_end and not first.is_plain
        assert not second.unfinished_at_end
    assert finish.starts_keeper


def test_a_failed_health_check_of_the_new_node_does_not_hold_up_the_last_restart():
    finish = steps_for(THREE, "n2")[3]
    assert not built(replace(finish, precedes_stop=True)).requires_traffic
    assert built(finish).requires_traffic


def test_drains_are_refused_in_a_growth_that_has_begun():
    seven = (*FIVE, "n6", "n7")
    running = [node for node in (*FIVE, "n6") if node != "n2"]
    views = {node: gone(node) for node in seven}
    for node in running:
        peers = seven if node in ("n1", "n6") else FIVE
        views[node] = member(node, peers, peers=frozenset(running), leader="n1")
    look = cluster(*views.values())
    want = Want("replace", replace="n2", gone=["n2"], moved=["n2"], misled=running)
    assert not plan_changes(look, want).refusals
    (refusal,) = plan_changes(look, replace(want, drains=True)).refusals
    assert "-e aether_drain=never" in refusal.sentence
