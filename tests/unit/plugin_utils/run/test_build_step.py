# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a member's step consists of, and what a later run does with an unfinished one."""

from __future__ import annotations

from dataclasses import replace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.member_step import (
    MemberStep,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.plan import Step
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.node_files import NodeFiles
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run.build_step import (
    build_rest_of_step,
    build_step,
)
from support.plays.planned_runs import THREE, run_with

GRACEFUL = {"aether_graceful": "yes"}
PLAIN = {"aether_graceful": False}
HOOK = {"aether_after_member": "hook.yml"}
BOTH = {**GRACEFUL, **HOOK}


def planned(node="n2", action="restart"):
    running = tuple(member for member in THREE if action != "join" or member != node)
    return Step(node, action, host=node, running=running, drain=action != "join")


def built(variables, action="restart", **run):
    return build_step(run_with(**run), planned(action=action), {**PLAIN, **variables})


@pytest.mark.parametrize(
    ("variables", "field"),
    [
        (GRACEFUL, "leaves_balancer"),
        (HOOK, "after_hook"),
        ({"aether_before_member": "hook.yml"}, "before_hook"),
        ({"aether_drain": "when_possible"}, "drains_first"),
        ({"aether__reboots": True}, "reboot"),
        ({"aether_pause": "5"}, "waits"),
        ({"aether_check_path": "/cart"}, "counts_probes"),
        ({"aether_lock_seconds": 100}, "renews_lock"),
    ],
)
def test_each_setting_adds_its_part_to_a_plain_step(variables, field):
    assert built({}, lock_age=60).is_plain
    step = built(variables, lock_age=60)
    assert getattr(step, field) and not step.is_plain
    assert MemberStep.from_data(step.as_data()) == step


def test_a_dry_run_and_a_full_restart_keep_no_traffic():
    assert built({**GRACEFUL, "aether_pause": "5", "ansible_check_mode": True}).is_plain
    assert built({**BOTH, "aether__reboots": True}, "form", anew=True).is_plain


@pytest.mark.parametrize(("members", "is_purged"), [(THREE, False), (("n1", "n3"), True)])
def test_a_member_that_stops_for_a_repair_is_not_purged(members, is_purged):
    step = built({}, "stop", members=members)
    assert NodeFiles({"aether_purge": True}, step).service()["purge"] is is_purged


@pytest.mark.parametrize(
    ("variables", "line"), [({}, "Step 2 of 3 done: Up."), ({"aether__stage": "form"}, "Up.")]
)
def test_only_a_switchover_leaves_out_the_number_of_a_step(variables, line):
    step = replace(built(variables), number=2, count=3)
    assert step.numbered("Up.", is_done=True) == line


def test_a_step_knows_the_hosts_that_the_play_has_lost():
    assert built({"ansible_play_hosts_all": THREE, "ansible_play_hosts": THREE[1:]}).lost == ("n1",)


@pytest.mark.parametrize(
    ("action", "state", "note"),
    [
        ("restart", "restarted", "restart after-hook balancer"),
        ("join", "started", "start after-hook"),
        ("stop", "stopped", "stop after-hook"),
    ],
)
def test_a_step_notes_what_has_to_follow_the_change(action, state, note):
    step = built(BOTH, action)
    assert (step.state, step.unfinished_at_start, step.unfinished_at_end) == (state, note, "")


def test_a_run_without_the_hook_keeps_its_note():
    note = "restart after-hook balancer"
    assert built(GRACEFUL, note=note).unfinished_at_end == "restart after-hook"
    rest = build_rest_of_step(run_with(note=note), GRACEFUL)
    assert rest.unfinished_at_end == "restart after-hook"
    assert build_rest_of_step(run_with(note=note), PLAIN) is None


@pytest.mark.parametrize(
    ("steps", "note", "runs", "action"),
    [
        ([], "reboot after-hook", True, "reboot"),
        ([planned("n3"), planned()], "reboot after-hook", True, "reboot"),
        ([planned(), planned("n3")], "reboot after-hook", True, None),  # its own step does it
        ([planned("n3", "join")], "reboot after-hook", True, None),  # no hook blocks a repair
        ([], "start after-hook", False, None),  # a new node that has not joined
        ([], "stop after-hook", False, "stop"),
        ([], "stop after-hook", True, "start"),  # it stays after all
        ([], "{{damaged}} after-hook", True, None),
    ],
)
def test_the_next_run_makes_up_for_the_after_hook(steps, note, runs, action):
    rest = build_rest_of_step(run_with(*steps, note=note, runs=runs), HOOK)
    assert (rest and rest.hook_action) == action


@pytest.mark.parametrize(("change", "waits"), [("upgrade", True), ("add", True), ("start", False)])
def test_every_change_but_site_waits_for_the_balancer_first(change, waits):
    run = run_with(note="restart after-hook balancer", change=change)
    assert build_rest_of_step(run, BOTH).waits_for_balancer is waits


@pytest.mark.parametrize(
    ("change", "is_new", "variables", "starts"),
    [
        ("add", True, GRACEFUL, True),
        ("replace", False, GRACEFUL, True),
        ("replace", False, PLAIN, False),
        ("start", False, GRACEFUL, False),
        ("add", True, {**GRACEFUL, "aether_keeper": False}, False),
        ("add", True, {**GRACEFUL, "ansible_check_mode": True}, False),
    ],
)
def test_a_new_member_gets_its_keeper_and_traffic_in_its_step(change, is_new, variables, starts):
    join = replace(planned(action="join"), new=is_new)
    step = build_step(run_with(change=change), join, variables)
    assert (step.starts_keeper, step.waits_for_balancer) == (starts, starts)


@pytest.mark.parametrize(
    ("more", "overlaps"),
    [({}, True), ({"aether_before_member": "a.yml"}, False), ({"aether_drain": "always"}, False)],
)
def test_only_a_member_that_is_out_runs_a_hook_or_a_drain(more, overlaps):
    restart = replace(planned(), numbers={"org.example:cart:1": (3, 2)})
    step = build_step(run_with(restart, planned("n4", "join")), restart, {**GRACEFUL, **more})
    assert (step.leaves_during_drain, step.leaves_balancer) == (overlaps, not overlaps)
    assert set(step.restores_counts_among) == set(THREE)


@pytest.mark.parametrize(
    ("change", "count", "most_instances", "overlaps"),
    [("restart", 2, 0, False), ("restart", 3, 0, True), ("remove", 2, 2, True)],
)
def test_with_lowered_counts_a_member_serves_until_its_drain(
    change, count, most_instances, overlaps
):
    numbers = {"org.example:cart:1": (count, 2)}
    restart = replace(planned(), numbers=numbers, most_instances=most_instances)
    step = build_step(run_with(restart, change=change), restart, GRACEFUL)
    assert (step.leaves_during_drain, step.leaves_balancer) == (overlaps, not overlaps)


def test_a_replacement_restores_no_count_before_the_new_host_has_joined():
    restart = replace(planned(), numbers={"org.example:cart:1": (3, 2)})
    run = run_with(restart, planned("n4", "join"), change="replace")
    assert build_step(run, restart, GRACEFUL).restores_counts_among == ()


@pytest.mark.parametrize(
    ("condition", "fields", "exceptions"),
    [
        ("is_plain_change", {}, {"action": "", "waits": True}),
        ("has_hooks", {"before_hook": "hook.yml"}, {"before_hook": ""}),
        ("has_hooks", {"after_hook": "hook.yml"}, {"after_hook": ""}),
        (
            "notes_start",
            {"unfinished_at_start": "restart"},
            {"unfinished_at_start": "", "leaves_balancer": True, "is_urgent": True},
        ),
        (
            "waits_after_hook",
            {"leaves_balancer": True, "before_hook": "hook.yml"},
            {"leaves_balancer": False, "before_hook": ""},
        ),
        ("changes_without_reboot", {"state": "stopped"}, {"state": "", "reboot": True}),
        (
            "returns_after_restart",
            {"returns_to_balancer": True},
            {"returns_to_balancer": False, "action": "join"},
        ),
    ],
)
def test_a_condition_of_the_tasks_needs_each_of_its_parts(condition, fields, exceptions):
    step = {"node": "n2", "action": "restart", **fields}
    assert MemberStep(**step).as_data()[condition] is True
    for name, value in exceptions.items():
        assert MemberStep(**{**step, name: value}).as_data()[condition] is False, name


@pytest.mark.parametrize(("drain", "is_required"), [("always", True), ("when_possible", False)])
def test_only_a_required_drain_fails_the_step(drain, is_required):
    step = built({"aether_drain": drain})
    assert (step.drains_first, step.requires_drain) == (True, is_required)


@pytest.mark.parametrize(
    ("variables", "plan", "is_graceful", "drains_first"),
    [
        ({}, {}, True, False),
        ({}, {"skips_drains": True}, False, False),
        ({"aether_drain": "never"}, {}, False, False),
        ({"aether_drain": "always"}, {}, True, True),
        ({"aether_drain": "when_possible"}, {}, True, False),
        ({"aether_drain": "when_possible"}, {"api": "runbook"}, True, True),
        ({"aether_drain": "when_possible"}, {"skips_drains": True}, False, True),
    ],
)
def test_a_step_is_graceful_by_default(variables, plan, is_graceful, drains_first):
    step = build_step(run_with(**plan), replace(planned(), count=3), variables)
    assert (step.graceful is not None, step.drains_first) == (is_graceful, drains_first)
