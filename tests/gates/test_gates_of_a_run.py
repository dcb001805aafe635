# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Each gate before the first step and after the last one fails once, and ends the run."""

from __future__ import annotations

import json
import shutil
import time
from contextlib import closing

import pytest
from local_hosts import LocalHosts, play
from support.clusters.routed import blueprint
from support.files.stored_states import STORED
from support.plays.gate_checks import OTHER_HEAP, active_instances, assert_stopped, deploy_cart

API_KEY = {"key": "a-key-for-the-playbooks", "name": "plays", "role": "ADMIN"}
SECRETS = "/etc/aether/secrets.env"
SLICES = "Check that every slice is active"


def confirmation_of_a_removal(**variables):
    """The plan is given, because to make one takes most of the time of a run."""
    plan = {"anew": False, "save": False, "slice_instances": 2, "steps": [{"most_instances": 0}]}
    planned = {
        "aether_change": "remove",
        "aether_remove": "n3",
        "aether_lock": False,
        "aether__host_plan": {"confirmation": "n3", "lowers_counts": True},
        "aether__inventory": {"job": {"can_ask": False}},
        "aether__plan": {"plan": plan},
    }
    confirm = {"name": "pragmatica.aether.aether_plan", "tasks_from": "confirm.yml"}
    return [play(hosts="n1", tasks=[{"import_role": confirm, "vars": {**planned, **variables}}])]


def test_a_removal_lowers_the_counts_only_once_it_is_confirmed(hosts):
    deploy_cart(hosts.cluster, instances=3)
    assert_stopped(hosts.run(confirmation_of_a_removal()), "n1", "Refuse without a confirmation")
    assert hosts.run(confirmation_of_a_removal(aether_yes=True)).code == 0
    assert active_instances(hosts.cluster) == 2


def test_a_second_plan_keeps_the_room_of_the_first(hosts):
    deploy_cart(hosts.cluster, instances=3)
    look = {"name": "pragmatica.aether.aether_install", "tasks_from": "host.yml"}
    room = {"pragmatica.aether._aether_counts": {"most_instances": 2}, "run_once": True}
    again = {"name": "pragmatica.aether.aether_plan", "tasks_from": "plan_again.yml"}
    planned = {"aether_change": "restart", "aether__plan": {}}
    tasks = [{"import_role": look}, room, {"import_role": again}]
    run = hosts.run([play(serial=None, tasks=tasks, vars=planned)])
    assert run.code == 0
    assert active_instances(hosts.cluster) == 2


def test_a_saved_state_is_read_on_the_host_that_has_it(hosts):
    for name in hosts.names:
        hosts.cluster.set(name, artifacts="")  # each member has the JAR of any slice
    path = "/var/lib/aether-state/newest"
    shutil.copytree(STORED / "latest" / "keeper", hosts["n2"].path(path))
    chosen = {"aether__choice": {"host": "n2", "path": path}}
    restore = {"name": "pragmatica.aether.aether_keeper", "tasks_from": "restore.yml"}
    hosts.variables["aether_overrides"] = {"shop.password": "again"}
    run = hosts.run([play(serial=None, tasks=[{"import_role": restore, "vars": chosen}])])
    assert run.code == 0
    assert active_instances(hosts.cluster) == 4


@pytest.mark.slow
def test_the_counts_fall_before_the_first_step_of_a_removal(tmp_path):
    with closing(LocalHosts(tmp_path, size=4)) as hosts:
        hosts.form()
        hosts.variables.update(aether_slice_instances=2, aether_yes=True)
        deploy_cart(hosts.cluster, instances=4)
        removal = {"aether_change": "remove", "aether_remove": "n4"}
        run = hosts.run([play("aether_plan", serial=None, vars=removal)])
        assert (run.code, run.started) == (0, [])
        assert active_instances(hosts.cluster) == 2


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
    hosts.host_variables["n3"]["aether_tls"] = False
    hosts.host_variables["n3"]["aether_cluster_secret"] = "a-secret-that-needs-aether-tls-too"
    run = hosts.run([play("aether_tls", serial=None)])
    assert "No credentials were written on n3" in run.failures[0].message
    assert "another host are refused" in run.failures[-1].message
    assert not hosts["n1"].read(SECRETS)


def test_a_slice_that_is_not_active_fails_the_run(hosts):
    for name in hosts.names:
        hosts.cluster.set(name, slice_delay=10_000)
    hosts.cluster.post("n1", "/api/blueprint", blueprint("shop", cart=2))
    hosts.before("Look at the members and the slices", "n1", hosts.stop_waiting)
    assert_stopped(hosts.run([play("aether_verify", serial=None)]), "n1", SLICES)


def test_an_incomplete_cluster_fails_the_run(hosts):
    hosts.lose("n3")
    run = hosts.run([play("aether_verify", serial=None)])
    assert_stopped(run, "n1", "Wait until the cluster is complete")
