# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Each gate of the roles fails once, and then nothing further is changed."""

from __future__ import annotations

from functools import partial

from local_hosts import play

OTHER_HEAP = {"aether_heap": "300m"}
SECRET = "a-secret-of-thirty-two-characters"
API_KEY = {"key": "a-key-for-the-playbooks", "name": "plays", "role": "ADMIN"}
SECRETS = "/etc/aether/secrets.env"
QUORUM_BEFORE = "Check the quorum before the change"
CHANGE = "Change the member and wait for sync"
QUORUM_AFTER = "Check the quorum after the change"
SLICES = "Check that every slice is active"


def lose(hosts, *names):
    for name in names:
        hosts[name].stop()
    hosts.stop_waiting()


def assert_stopped(run, host, task, started=()):
    assert [(failure.host, failure.task) for failure in run.failures] == [(host, task)]
    assert run.code != 0
    assert set(run.started) == set(started)
    assert not run.locked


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
    hosts.before(QUORUM_BEFORE, "n1", partial(lose, hosts, "n2", "n3"))
    run = hosts.run([play("aether_roll")])
    assert_stopped(run, "n1", QUORUM_BEFORE)
    assert not run.of_task("Run the hook")
