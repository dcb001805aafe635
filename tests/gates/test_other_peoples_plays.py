# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The roles beside a user's own tasks, handlers and parameters, and around a dead host."""

from __future__ import annotations

import pytest
from local_hosts import play

pytestmark = pytest.mark.slow
OURS = "pragmatica.aether."
OTHER_HEAP = {"aether_heap": "300m"}
NOTIFY = {"debug": {}, "changed_when": True, "notify": "Own handler"}
HANDLERS = [{"name": "Own handler", "debug": {}}]
ROLL = {"include_role": {"name": OURS + "aether_roll"}}


@pytest.mark.parametrize(
    ("keywords", "lost"),
    [
        ({}, "n1"),
        ({"vars": OTHER_HEAP, "ignore_errors": True}, "n3"),
        ({"tasks": [{**NOTIFY, "register": "own"}, {**ROLL, "when": "own is changed"}]}, "n1"),
    ],
    ids=["no steps", "steps", "a plan for each host"],
)
def test_nothing_follows_a_handler_that_has_cost_a_member(hosts, keywords, lost):
    hosts.before("Own handler", "n1", lambda: hosts.lose(lost))
    run = hosts.run([play(**{"tasks": [NOTIFY, ROLL], "handlers": HANDLERS, **keywords})])
    (failure,) = run.failures
    assert failure.host == "n2"
    assert failure.message.startswith(f"{lost} was healthy")
    assert [result.host for result in run.of_task("Own handler")] == ["n1"]
    assert "n2" not in run.started
    assert not run.locked


def test_no_step_follows_a_failure_that_was_rescued(hosts):
    hosts.host_variables["n1"]["aether_before_member"] = "missing.yml"
    run = hosts.run([play(tasks=[{"block": [ROLL], "rescue": [{"debug": {}}]}], vars=OTHER_HEAP)])
    assert run.failures[1].message.startswith("n1 failed")
    assert not run.started


@pytest.mark.parametrize("playbook", [[play("aether_roll")], OURS + "site"], ids=["role", "site"])
def test_a_limit_around_a_dead_host_ends_with_a_warning(hosts, playbook):
    hosts["n2"].stop()
    hosts["n2"].is_reachable = False
    run = hosts.run(playbook, "--limit", "!n2")
    assert run.code == 0
    assert "Warning: this run has left out n2" in run.output
    assert not run.locked


def test_a_cluster_forms_in_the_order_of_the_play(hosts):
    for name in hosts.names:
        hosts[name].stop()
    run = hosts.run([play("aether_roll", order="reverse_inventory")])
    assert run.code == 0
    assert run.started[:3] == ["n3", "n2", "n1"]


def test_a_hook_runs_all_pending_handlers_as_the_manual_says(hosts):
    (hosts.folder / "after.yml").write_text("- {name: Own hook, debug: {}}")
    hosts.variables.update(aether_change="restart", aether_after_member="after.yml")
    tasks = [NOTIFY, ROLL, {"name": "Own task", "debug": {}}]
    run = hosts.run([play(tasks=tasks, handlers=HANDLERS)], "--limit", "n3")
    own = [result.task for result in run.results if result.task.startswith("Own")]
    assert own == ["Own hook", "Own handler", "Own task"]


def test_a_plan_keeps_the_versions_that_aether_install_is_told_to_keep(hosts):
    for number in range(6):
        hosts["n3"].write(f"/opt/aether/releases/{number:012}/aether-node.jar", "old")
    roles = [
        {"role": OURS + "aether_install", "aether_keep_releases": 5},
        {"role": OURS + "aether_plan", "aether_change": "restart"},
    ]
    plays = [play(roles=roles, serial=None), play("aether_roll", hosts="aether_nodes_planned")]
    run = hosts.run(plays, "--limit", "n3")
    assert run.code == 0
    assert len(list(hosts["n3"].path("/opt/aether/releases").iterdir())) == 5


def test_a_module_asks_its_own_instance_after_a_role_for_the_other(hosts):
    ports = {name: own.pop("aether_management_port") for name, own in hosts.host_variables.items()}
    green = {"aether_instance": "green", "aether_lock": False}
    blue = {"ports": ports, "aether_management_port": "{{ ports[inventory_hostname] }}"}
    check = {OURS + "aether_quorum_check": {"require": "complete"}}
    plays = [play("aether_lock", serial=None, vars=green), play(tasks=[check], vars=blue)]
    assert hosts.run(plays).code == 0


def test_a_module_names_an_unusable_variable_of_the_hosts(hosts):
    wrong = {"aether_keeper_dir": "/tmp/state", "aether_data_dir": "/a b", "aether_user": "{{ x }}"}
    drain = {"pragmatica.aether.aether_drain": {"name": "n2"}, "ignore_errors": True}
    tasks = [{**drain, "vars": {name: value}} for name, value in wrong.items()]
    run = hosts.run([play(hosts="n1", tasks=tasks)])
    assert [result.message.partition(" of n1 ")[0] for result in run.results] == list(wrong)
    assert "unexpected" not in run.output
    assert hosts.cluster.writes == []
