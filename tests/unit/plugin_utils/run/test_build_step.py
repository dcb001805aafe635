# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a member's step consists of, and what a later run does with an unfinished one."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.member_step import (
    PARTS,
    MemberStep,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.plan import Step
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.node_files import NodeFiles
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run import host_plan
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run.build_step import (
    build_rest_of_step,
    build_step,
    build_step_of_old_host,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run_state import RunState
from support.plays.planned_runs import THREE, run_with

ROOT = Path(__file__).resolve().parents[4]
GRACEFUL = {"aether_graceful": "yes"}
PLAIN = {"aether_graceful": False}
HOOK = {"aether_after_member": "hook.yml"}
BOTH = {**GRACEFUL, **HOOK}


def planned(node="n2", action="restart", **more):
    running = [member for member in THREE if action != "join" or member != node]
    return Step.from_data(dict(node=node, action=action, host=node, running=running, **more))


def built(variables, action="restart", **run):
    return build_step(run_with(**run), planned(action=action), {**PLAIN, **variables})


@pytest.mark.parametrize(
    ("variables", "parts"),
    [
        ({}, "change"),
        (GRACEFUL, "leave_balancer change enter_balancer wait_for_traffic"),
        (HOOK, "note_start change after_hook"),
        ({"aether_before_member": "hook.yml"}, "before_hook change"),
        ({"aether__reboots": True}, "reboot"),
        ({"aether_pause": "5"}, "wait renew_lock change"),
        ({"aether_check_path": "/cart"}, "change count_probes"),
        ({"aether_lock_seconds": 100}, "renew_lock change"),
        ({**HOOK, "ansible_check_mode": True}, "change after_hook"),
    ],
)
def test_each_setting_adds_its_part_to_a_plain_step(variables, parts):
    step = built(variables, lock_age=60)
    assert " ".join(step.parts) == parts
    assert step.as_data()["is_plain"] is (parts == "change")
    assert MemberStep.from_data(step.as_data()) == step


def test_the_parts_of_a_whole_restart():
    variables = {**BOTH, "aether_before_member": "hook.yml"}
    step = build_step(run_with(), planned(count=3, has_new_files=True), variables)
    assert step.parts == (
        "quorum_before",
        "renew_lock",
        "scratch_node",
        "leave_balancer",
        "before_hook",
        "balancer_delay",
        "change",
        "after_hook",
        "enter_balancer",
        "wait_for_traffic",
        "quorum_after",
    )


@pytest.mark.parametrize(
    ("change", "action", "variables", "checks"),
    [
        ("restart", "restart", GRACEFUL, ["quorum_before", "quorum_after"]),
        ("remove", "stop", GRACEFUL, ["quorum_before", "quorum_after"]),
        ("restart", "restart", PLAIN, ["quorum_after"]),  # aether_node begins with its own
        ("add", "join", GRACEFUL, []),
        ("start", "restart", GRACEFUL, []),
        ("restart", "restart", {"ansible_check_mode": True}, []),
    ],
)
def test_the_quorum_is_checked_around_a_stop(change, action, variables, checks):
    step = build_step(run_with(change=change), planned(action=action, count=3), variables)
    assert [part for part in step.parts if part.startswith("quorum")] == checks


@pytest.mark.parametrize(
    ("role", "record", "parts"),
    [("aether_roll", "member_step", PARTS), ("aether_plan", "host_plan", host_plan.PARTS)],
)
def test_tasks_test_each_part_and_no_other(role, record, parts):
    tasks = "".join(path.read_text("utf-8") for path in ROOT.glob(f"roles/{role}/tasks/*.yml"))
    tested = set(re.findall(rf"'(\w+)' (?:not )?in aether__{record}\.parts", tasks))
    assert tested == set(parts) - {"count_probes"}  # it only rules out the short path


def test_a_dry_run_and_a_full_restart_keep_no_traffic():
    assert built({**GRACEFUL, "aether_pause": "5", "ansible_check_mode": True}).parts == ("change",)
    assert built({**BOTH, "aether__reboots": True}, "form", anew=True).parts == ("change",)


@pytest.mark.parametrize(("plan", "is_graceful"), [({}, True), ({"ran": {}}, False)])
def test_a_step_is_graceful_by_default_if_slices_run(plan, is_graceful):
    assert (build_step(run_with(**plan), planned()).graceful is not None) is is_graceful


def test_the_old_host_of_a_replaced_member_leaves_the_balancer_and_stops():
    hostvars = {**run_with(change="replace").hostvars, "old": {"aether__planned_on": "n2"}}
    step = build_step_of_old_host(RunState(hostvars, "old"), {"aether_replace": "n3"})
    assert step.parts == ("leave_balancer", "change", "enter_balancer")
    assert (step.planned.node, step.as_data()["state"]) == ("n3", "stopped")


@pytest.mark.parametrize(("members", "is_purged"), [(THREE, False), (("n1", "n3"), True)])
def test_a_member_that_stops_for_a_repair_is_not_purged(members, is_purged):
    step = built({}, "stop", members=members)
    assert NodeFiles({"aether_purge": True}, step).service()["purge"] is is_purged


@pytest.mark.parametrize(
    ("variables", "line"), [({}, "Step 2 of 3 done: Up."), ({"aether__stage": "form"}, "Up.")]
)
def test_only_a_switchover_leaves_out_the_number_of_a_step(variables, line):
    step = build_step(run_with(), planned(number=2, count=3), variables)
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
    assert step.as_data()["state"] == state
    assert (step.unfinished_at_start, step.unfinished_at_end) == (note, "")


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
    assert ("wait_for_traffic" in build_rest_of_step(run, BOTH).parts) is waits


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
    join = planned(action="join", new=is_new)
    step = build_step(run_with(change=change), join, variables)
    assert ("start_keeper" in step.parts, "wait_for_traffic" in step.parts) == (starts, starts)
