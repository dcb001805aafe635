# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""README's play leaves out what a host does not need, and still finds what it needs."""

from __future__ import annotations

import pytest
from local_hosts import play

ROLES = ("aether_install", "aether_tls", "aether_roll")
OF_README = {"aether_slice_instances": "80%"}
MOST_TASKS = 133
GATHERING = 3  # tasks that these hosts leave out
FIRST_TASK = "Check the variables of the role"
DROP_IN = "/etc/systemd/system/aether.service.d/own.conf"
LIMIT = "[Service]\nLimitNOFILE=4321\n"


def hosts_of(run, task):
    return [result.host for result in run.of_task(task)]


@pytest.mark.processes
def test_a_play_that_changes_nothing_does_each_thing_once(hosts):
    hosts.variables.update(OF_README)
    run = hosts.run([play(*ROLES)])
    assert (run.code, run.started, run.locked) == (0, [], [])
    assert run.output.count("\nTASK [") + GATHERING <= MOST_TASKS
    each_once = ["n1", "n2", "n3"]
    assert hosts_of(run, "Verify the JAR, and remember the wanted release") == each_once
    assert hosts_of(run, "Wait for the members that were healthy in the plan") == each_once
    assert hosts_of(run, "Look at the host") == ["n1", *each_once]  # again with the lock
    assert hosts_of(run, "Check that every slice is active") == ["n3"]


@pytest.mark.slow
@pytest.mark.parametrize("position", [0, 1, 2])
def test_a_role_of_the_user_changes_a_host_after_the_plan(hosts, position):
    tasks = hosts.folder / "roles/own/tasks"
    tasks.mkdir(parents=True)
    (tasks / "main.yml").write_text("- {name: Own task, debug: {}}")
    hosts.before("Own task", "n2", lambda: hosts["n2"].write(DROP_IN, LIMIT))
    mixed = play(*ROLES)
    mixed["roles"].insert(position, "own")
    run = hosts.run([mixed])
    assert (run.code, set(run.started), run.locked) == (0, {"n2"}, [])


@pytest.mark.slow
def test_a_node_that_stops_after_the_plan_is_started(hosts):
    hosts.before(FIRST_TASK, "n3", hosts["n3"].stop)
    run = hosts.run([play(*ROLES)])
    assert (run.code, set(run.started), run.locked) == (0, {"n3"}, [])


@pytest.mark.slow
def test_a_host_that_needs_nothing_notices_a_lost_member(hosts):
    hosts.before(FIRST_TASK, "n2", lambda: hosts.lose("n1"))
    run = hosts.run([play(*ROLES, tasks=[{"name": "Own task", "debug": {}}])])
    (failure,) = run.failures
    assert failure.message.startswith("n1 was healthy")
    assert hosts_of(run, "Own task") == ["n1"]
    assert not run.locked


@pytest.mark.slow
@pytest.mark.parametrize("skipped", [0, 1])
@pytest.mark.parametrize("keyword", [{"when": False}, {"tags": "skipped"}], ids=["when", "tags"])
def test_a_skipped_role_hands_on_no_inspection(hosts, skipped, keyword):
    hosts.variables["aether_service_name"] = " aether "  # the first role corrects it with a fact
    hosts.before("Own task", "n2", lambda: hosts["n2"].write(DROP_IN, LIMIT))
    partial = play(*ROLES, pre_tasks=[{"name": "Own task", "debug": {}}])
    partial["roles"][skipped] = {"role": partial["roles"][skipped], **keyword}
    run = hosts.run([partial], "--skip-tags", "skipped")
    assert (run.code, set(run.started), run.locked) == (0, {"n2"}, [])
