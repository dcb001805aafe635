# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""An April build, in the inventory or on a host, is refused by name before anything is written."""

import json
import os
import shutil
import subprocess
from unittest import mock

import pytest
from ansible_collections.pragmatica.aether.plugins.action import _aether_lock
from ansible_collections.pragmatica.aether.plugins.module_utils.host import filter_change
from ansible_collections.pragmatica.aether.plugins.module_utils.host.jars.node_jar import installed
from ansible_collections.pragmatica.aether.plugins.module_utils.host.preflight.preflight import (
    check_hosts,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.system import unit
from ansible_collections.pragmatica.aether.plugins.plugin_utils.hosts import jar_transfer
from ansible_collections.pragmatica.aether.plugins.plugin_utils.hosts.identity_gate import (
    failure_of_inspections,
    failure_of_visit,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.cluster import Inventory
from support.files.node_jars import node_jar
from support.files.stored_states import STORED
from support.hosts.closed_ports import closed_port
from support.hosts.modules import call
from support.hosts.preflight_facts import hosts, one, open_network
from support.plays.actions import action
from support.plays.checked_commands import checked
from support.plays.host_variables import task_vars
from support.plays.own_plays import NOWHERE, ROOT, Play

NAMES = {"1.0.0-alpha": "1.0.0-alpha", "1.0.0-rc1": "April candidate"}  # by the version of the pom


def assert_refused(result, name="1.0.0-alpha"):
    assert result["failed"]
    assert name in result["msg"] and "0.15.0" in result["msg"]
    assert result["msg"].startswith("No changes were made.") and result["msg"].endswith("[release]")


@pytest.mark.parametrize("version", NAMES)
@pytest.mark.parametrize("change", ["", "restart", "upgrade"])
def test_only_uninstall_takes_such_an_inventory(tmp_path, version, change):
    jar = node_jar(tmp_path / "aether-node.jar", version)
    assert_refused(checked(change, aether_jar=jar), NAMES[version])
    assert "failed" not in checked("", play={"aether__playbook": "uninstall"}, aether_jar=jar)


@pytest.mark.processes
def test_every_role_refuses_such_an_inventory(tmp_path):
    """aether_verify only asks the members, and aether_hooks is a part of a step."""
    roles = sorted(set(os.listdir(ROOT / "roles")) - {"aether_hooks", "aether_verify"})
    variables = {**NOWHERE, "ansible_port": closed_port(), "aether_management_port": closed_port()}
    variables["aether_jar"] = node_jar(tmp_path / "aether-node.jar", "1.0.0-alpha")
    inventory = {"aether_nodes": {"hosts": dict.fromkeys(roles), "vars": variables}}
    task = {"include_role": {"name": "pragmatica.aether.{{ inventory_hostname }}"}}
    (tmp_path / "hosts.json").write_text(json.dumps(inventory))
    play = {"hosts": "aether_nodes", "gather_facts": False, "tasks": [task]}
    (tmp_path / "play.yml").write_text(json.dumps([play]))
    words = [Play.playbook, "-i", "hosts.json", "play.yml"]
    done = subprocess.run(
        words, cwd=tmp_path, input="", capture_output=True, text=True, check=False
    )
    refusals = [line for line in done.stdout.splitlines() if "Aether 1.0.0-alpha" in line]
    assert [role for role in roles if f"fatal: [{role}]" not in str(refusals)] == [], done.stdout


@pytest.fixture
def april(machine, monkeypatch):
    """A host whose stopped node has an April build, beside a build of 1.0.0-rc4."""
    node_jar(machine.install_dir / "releases/old/aether-node.jar", "1.0.0-alpha")
    node_jar(machine.install_dir / "releases/new/aether-node.jar", "1.0.0-rc4", "1.0.0-rc4")
    (machine.install_dir / "current").symlink_to("releases/old")
    start = f"ExecStart=java -jar {machine.install_dir}/current/aether-node.jar --node-id=n1"
    (machine.folder / "aether.service").write_text(f"{unit.MARK}\n{start}\n")
    monkeypatch.setattr(unit, "UNIT", f"{machine.folder}/%s.service")
    return machine


def seen_on(machine):
    return {"jar_releases": installed(str(machine.install_dir))}


def test_the_gate_refuses_such_a_host_and_so_stops_the_others(april):
    for name in ("aether__host", "aether__keeper_look"):
        variables = task_vars({"n1": {}, "n2": {name: seen_on(april)}})
        inventory = Inventory({**variables, "inventory_hostname": "n1"})
        assert_refused(failure_of_inspections(inventory), "n2 has Aether 1.0.0-alpha")
    assert_refused(failure_of_visit(inventory, seen_on(april)))


def test_an_april_build_that_is_only_kept_refuses_nothing(april):
    (april.install_dir / "current").unlink()
    (april.install_dir / "current").symlink_to("releases/new")
    assert failure_of_visit(Inventory(task_vars({"n1": {}})), seen_on(april)) == {}
    assert april.run(state="stopped", enabled=True)[0]["changed"]


def test_only_uninstall_passes_the_gate_of_the_lock(april, monkeypatch):
    _code, answer = call("_aether_lock", service="aether", path=str(april.folder / "lock"), run="a")
    monkeypatch.setattr(_aether_lock, "as_this_run", lambda _host, lock, visit: visit(lock))
    variables = {**task_vars({"n1": {}}), "inventory_hostname": "n1"}

    def failure(playbook):
        task = action("_aether_lock")
        task._execute_module = lambda *_given, **_more: answer
        node = task.run(task_vars={**variables, "aether__playbook": playbook})["node"]
        return failure_of_visit(Inventory(variables), node)

    assert_refused(failure("deploy"))
    assert failure("uninstall") == {}


def test_a_look_at_such_a_host_fails(april):
    assert_refused(call("_aether_host_info", install_dir=str(april.install_dir), keeper=False)[1])


def test_the_jars_of_its_saved_state_are_not_carried_to_the_hosts(monkeypatch):
    monkeypatch.setattr(jar_transfer, "fetch_file", lambda _host, *paths: shutil.copy(*paths))
    disks = mock.Mock()
    jar_transfer.CarriedJars(disks, None, False).of_state(str(STORED / "df76dc8/keeper"))
    assert not disks.mock_calls


def test_the_preflight_refuses_it_whatever_the_inventory_names(april):
    finding = one(check_hosts(open_network(hosts(facts=seen_on(april)))), "release")
    assert (finding.level, finding.node) == ("error", "n2") and "0.15.0" in finding.sentence


@pytest.mark.parametrize("options", [{}, {"state": "stopped"}, {"release": "new"}])
def test_its_service_is_not_changed(april, options):
    answer, asked = april.run(files=[april.file("toml", "new")], fails=True, **options)
    assert_refused(answer)
    assert (asked, april.current()) == ([], "old")
    assert not os.path.exists(april.folder / "toml")


def test_its_packet_filter_is_not_changed(april, monkeypatch):
    change = mock.Mock()
    monkeypatch.setattr(filter_change, "FilterChange", change)
    assert_refused(call("_aether_filter", state="widened")[1])
    assert not change.called
