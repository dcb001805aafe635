# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What spares a task or a visit to a host gives the same answers, and leaves nothing out."""

from __future__ import annotations

import json
import multiprocessing
import subprocess
from collections import UserDict
from pathlib import Path
from types import SimpleNamespace

import pytest
from ansible.executor.process.worker import WorkerProcess
from ansible_collections.pragmatica.aether.plugins.action import aether_lock
from ansible_collections.pragmatica.aether.plugins.filter.filters import lacks_folders
from ansible_collections.pragmatica.aether.plugins.plugin_utils.earlier_results import (
    NO_PLAN,
    results_of,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.once_per_task import once_per_task
from disks import AS_ON_A_HOST
from test_lock import module

PLUGINS = Path(__file__).resolve().parents[2] / "plugins"
KEEPER = {"/etc/systemd/system/aether-keeper.service": "file root:root 0644 0a1b"}


def by_program(path, check=False, pipelining=True, **options):
    """What the action gets from its program, with this machine as the host."""

    def run(command, in_data):
        done = subprocess.run(
            AS_ON_A_HOST + command, shell=True, input=in_data, capture_output=True
        )
        return {"stdout": done.stdout.decode()}

    action = SimpleNamespace(
        _task=SimpleNamespace(check_mode=check),
        _is_pipelining_enabled=lambda _style: pipelining,
        _low_level_execute_command=run,
    )
    return aether_lock.ActionModule._by_program(action, {"path": str(path), **options})


def test_the_program_and_the_module_have_one_lock(tmp_path):
    path = tmp_path / "lock"
    assert by_program(path, check=True, run="here/1/1")["held"] and not path.exists()
    taken = by_program(path, run="here/1/1", owner="O'Neil@here", seconds="60")
    refused = module(path, run="there/2/2")[1]
    assert taken["held"] and not refused["held"]
    assert refused["holder"]["owner"] == "O'Neil@here" and 0 < refused["holder"]["left"] <= 60
    assert set(taken) == set(refused) - {"invocation"} and taken["boot"] == refused["boot"]
    assert not by_program(path, run="there/2/2")["held"]
    assert not by_program(path, run="here/1/1", state="freed")["held"] and not path.exists()


@pytest.mark.parametrize(
    "record, options",
    [
        ({"run": "there/2/2", "until": 1e12}, {"state": "kept"}),
        ({"format": 2}, {}),
        ({}, {"state": "stolen"}),
        ({}, {"pipelining": False}),
    ],
)
def test_the_program_leaves_the_rest_to_the_module(tmp_path, record, options):
    path = tmp_path / "lock"
    path.write_text(json.dumps(record))
    assert by_program(path, run="here/1/1", **options) == {}
    assert json.loads(path.read_text()) == record


@pytest.mark.parametrize(
    "seen, lacks",
    [
        ("directory aether:staff 0750", False),
        ("directory root:staff 0750", True),
        ("directory aether:990 0750", True),
        ("directory aether:staff 0755", True),
        ("other aether:staff 0750", True),
        (None, True),
    ],
)
def test_a_folder_that_differs_is_worth_a_visit(seen, lacks):
    folder = {"path": "/var/lib/aether", "owner": "aether", "group": "staff", "mode": "0750"}
    assert lacks_folders({folder["path"]: seen} if seen else {}, [folder]) is lacks


@pytest.mark.parametrize(
    "variables, may",
    [
        ({"aether__host": {"paths": {}}}, False),
        ({"aether__host": {"paths": {}}, "aether__kept": {"skipped": True}}, False),
        ({"aether__host": {"paths": KEEPER}}, True),
        ({"aether__host": {"unreachable": True}}, True),
        ({"aether__host": {"paths": {}}, "aether__kept": {"changed": True}}, True),
        ({"aether__host": {"paths": {}}, "aether__plan": None}, True),
    ],
)
def test_only_a_plan_shows_that_there_is_no_keeper_to_stop(variables, may):
    hosts = {"n1": {"aether__plan": {"plan": dict(NO_PLAN)}, **variables}}
    assert results_of(hosts, "n1")["may_have_keeper"] is may


class HostVars(UserDict):
    raw_get = UserDict.get


def test_a_result_is_kept_in_a_task_and_not_between_tasks(monkeypatch):
    hostvars, value_of = HostVars(n1=1, n2=2), once_per_task(HostVars.get)
    assert value_of(hostvars, "n1") == 1
    hostvars["n1"] = 3
    worker = WorkerProcess.__new__(WorkerProcess)
    monkeypatch.setattr(multiprocessing, "current_process", lambda: worker)
    assert value_of(hostvars, "n1") == 3
    hostvars["n1"] = 4
    assert [value_of(hostvars, "n1"), value_of(hostvars, "n2")] == [3, 2]
    assert value_of({"n1": 5}, "n1") == 5


def test_each_operation_has_an_action_of_its_name():
    """Else Ansible would load the collection again for each task."""
    modules = [p for p in PLUGINS.glob("modules/*.py") if "run_module(" in p.read_text("utf-8")]
    assert modules and [p.name for p in modules if not (PLUGINS / "action" / p.name).exists()] == []
