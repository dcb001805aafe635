# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Each gate of a member's step fails once, and then nothing further is changed."""

from __future__ import annotations

from functools import partial

import pytest
from local_hosts import play
from support.plays.gate_checks import OTHER_HEAP, assert_stopped

QUORUM_BEFORE = "Check the quorum before the change"
CHANGE = "Change the member and wait for sync"
QUORUM_AFTER = "Check the quorum after the change"
SLICES = "Check that every slice is active"


@pytest.mark.slow
def test_the_last_host_verifies_and_unlocks(hosts):
    hosts.host_variables["n2"].update(OTHER_HEAP)
    run = hosts.run([play("aether_roll")])
    assert run.code == 0
    assert set(run.started) == {"n2"}
    assert [result.host for result in run.of_task(SLICES)] == ["n3"]
    assert not run.locked


def test_a_batch_of_several_hosts_is_refused(hosts):
    run = hosts.run([play("aether_roll", serial=2, vars=OTHER_HEAP)])
    assert run.failures
    assert all("[not_serial]" in failure.message for failure in run.failures)
    assert not run.started
    assert not run.locked


def test_no_hook_runs_without_a_quorum(hosts):
    hook = hosts.folder / "hook.yml"
    hook.write_text("- {name: Run the hook, debug: {}}")
    hosts.variables.update(OTHER_HEAP, aether_before_member=str(hook))
    hosts.before(QUORUM_BEFORE, "n1", partial(hosts.lose, "n2", "n3"))
    run = hosts.run([play("aether_roll")])
    assert_stopped(run, "n1", QUORUM_BEFORE)
    assert not run.of_task("Run the hook")


@pytest.mark.processes
def test_no_member_stops_without_the_trial_of_its_configuration(hosts):
    del hosts.variables["aether_scratch_node"]  # these hosts cannot start one
    run = hosts.run([play("aether_roll", vars=OTHER_HEAP)])
    assert_stopped(run, "n1", "Start a scratch node with the new configuration")


def test_no_member_stops_that_the_majority_needs(hosts):
    hosts.before(CHANGE, "n1", partial(hosts.lose, "n3"))
    run = hosts.run([play("aether_roll", vars=OTHER_HEAP)])
    assert_stopped(run, "n1", CHANGE)
    assert hosts["n1"].is_running


def test_a_quorum_that_is_lost_after_a_change_ends_the_play(hosts):
    hosts.host_variables["n2"].update(OTHER_HEAP)
    hosts.before(QUORUM_AFTER, "n2", partial(hosts.lose, "n1", "n3"))
    run = hosts.run([play("aether_roll")])
    assert_stopped(run, "n2", QUORUM_AFTER, started=["n2"])


def test_no_own_task_follows_the_loss_of_a_healthy_member(hosts):
    hosts.before("Check that the play follows the plan", "n1", partial(hosts.lose, "n3"))
    run = hosts.run([play("aether_roll", tasks=[{"name": "Own task", "debug": {}}])])
    assert_stopped(run, "n1", "Stop after a member that has not come back")
    assert run.failures[0].message.startswith("n3 was healthy")
    assert not run.of_task("Own task")


@pytest.mark.processes
def test_no_step_follows_a_handler_that_has_cost_a_member(hosts):
    """In this order, the role must also know that n3 is the first host, and not the last."""
    hosts.host_variables["n2"].update(OTHER_HEAP)
    hosts.before("Own handler", "n3", partial(hosts.lose, "n3"))
    notify = {"debug": {}, "changed_when": True, "notify": "Own handler"}
    handlers = [{"name": "Own handler", "debug": {}}]
    keywords = {"order": "reverse_inventory", "tasks": [notify], "handlers": handlers}
    run = hosts.run([play("aether_roll", hosts="n2,n3", **keywords)])
    assert_stopped(run, "n2", "Stop after a member that has not come back")
    assert run.failures[0].message.startswith("n3 was healthy")
    assert not run.of_task(SLICES)


def test_two_running_members_do_not_reboot_at_once(hosts):
    """Only as a dry run: these hosts would pass the command for a reboot to this machine."""
    both = play("aether_reboot", hosts="n2,n3", serial=None, vars={"aether_reboot": "always"})
    run = hosts.run([both], "--check")
    assert sorted(failure.host for failure in run.failures) == ["n2", "n3"]
    assert all("[not_serial]" in failure.message for failure in run.failures)
    assert not run.of_task("Reboot the host")
