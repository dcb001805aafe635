# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Each gate before the first step and after the last one fails once, and ends the run."""

from __future__ import annotations

import json
import shutil
import time

import pytest
from local_hosts import play
from support.files.stored_states import STORED
from support.plays.gate_checks import (
    OTHER_HEAP,
    active_instances,
    assert_stopped,
    blueprint,
    files_on,
    put_jar,
)

API_KEY = {"key": "a-key-for-the-playbooks", "name": "plays", "role": "ADMIN"}
SLICES = "Check that every slice is active"


def confirmation_of_a_removal():
    """The plan is given, because to make one takes most of the time of a run."""
    plan = {"anew": False, "save": False, "steps": []}
    planned = {
        "aether_change": "remove",
        "aether_remove": "n3",
        "aether_lock": False,
        "aether__host_plan": {"confirmation": "n3"},
        "aether__inventory": {"job": {"can_ask": False}},
        "aether__plan": {"plan": plan},
    }
    confirm = {"name": "pragmatica.aether.aether_plan", "tasks_from": "confirm.yml"}
    return [play(hosts="n1", tasks=[{"import_role": confirm, "vars": planned}])]


def test_a_removal_needs_its_confirmation(empty_hosts):
    run = empty_hosts.run(confirmation_of_a_removal())
    assert_stopped(run, "n1", "Refuse without a confirmation")


@pytest.mark.processes
def test_a_saved_state_is_read_on_the_host_that_has_it(hosts):
    path = "/var/lib/aether-state/newest"
    shutil.copytree(STORED / "0.15.0" / "keeper", hosts["n2"].path(path))
    chosen = {"aether__choice": {"host": "n2", "path": path}}
    restore = {"name": "pragmatica.aether.aether_keeper", "tasks_from": "restore.yml"}
    hosts.variables["aether_overrides"] = {"shop.password": "again"}
    run = hosts.run([play(serial=None, tasks=[{"import_role": restore, "vars": chosen}])])
    assert run.code == 0
    assert active_instances(hosts)


def test_the_lock_of_another_run_is_respected(hosts):
    lock = {"run": "elsewhere", "until": time.time() + 900}
    hosts["n3"].write("/run/aether.lock", json.dumps(lock))
    run = hosts.run([play("aether_roll", vars=OTHER_HEAP)])
    (failure,) = run.failures
    assert "[locked]" in failure.message
    assert not run.started
    assert run.locked == ["n3"]


def test_a_refused_plan_changes_no_member(hosts):
    hosts["n3"].write("/etc/systemd/system/aether.service.d/own.conf", "[Service]\nUser=other\n")
    run = hosts.run([play("aether_roll", vars={"aether_change": "restart"})])
    assert_stopped(run, "n1", "Show or refuse the plan")


def test_no_credentials_are_written_if_those_of_one_host_are_refused(empty_hosts):
    hosts = empty_hosts
    hosts.variables["aether_api_keys"] = [API_KEY]
    hosts.host_variables["n3"]["aether_cluster_secret"] = ""
    run = hosts.run([play("aether_tls", serial=None)])
    assert "No credentials were written on n3" in run.failures[0].message
    assert "another host are refused" in run.failures[-1].message
    assert files_on(hosts) == {}


def test_a_slice_that_is_not_active_fails_the_run(hosts):
    for name in hosts.names:
        hosts.cluster.switch(name, slice_delay=10_000)
    put_jar(hosts, "cart")
    hosts.post("/blueprints", blueprint("shop", cart=3))
    hosts.before("Look at the members and the slices", "n1", hosts.stop_waiting)
    assert_stopped(hosts.run([play("aether_verify", serial=None)]), "n1", SLICES)


def test_an_incomplete_cluster_fails_the_run(hosts):
    hosts.lose("n3")
    run = hosts.run([play("aether_verify", serial=None)])
    assert_stopped(run, "n1", "Wait until the cluster is complete")
