# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What spares a task or a visit to a host gives the same answers, and leaves nothing out."""

from __future__ import annotations

import multiprocessing
from collections import UserDict
from pathlib import Path

import pytest
from ansible_collections.pragmatica.aether.plugins.filter.filters import lacks_folders
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run.keeper_service import (
    may_have_keeper,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run.once_per_task import (
    once_per_task,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run_state import NO_PLAN, RunState

PLUGINS = Path(__file__).resolve().parents[3] / "plugins"
KEEPER = {"/etc/systemd/system/aether-keeper.service": "file root:root 0644 0a1b"}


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
        ({"aether__host": {"paths": {}}, "aether__kept": {"changed": False}}, False),
        ({"aether__host": {"paths": {}}, "aether__kept": {"changed_files": []}}, True),
        ({"aether__host": {"paths": {}}, "aether__kept": {"unreachable": True}}, True),
        ({"aether__host": {"paths": KEEPER}}, True),
        ({"aether__host": {"unreachable": True}}, True),
        ({"aether__host": {"paths": {}}, "aether__kept": {"changed": True}}, True),
        ({"aether__host": {"paths": {}}, "aether__plan": None}, True),
    ],
)
def test_only_a_plan_shows_that_there_is_no_keeper_to_stop(variables, may):
    hosts = {"n1": {"aether__plan": {"plan": dict(NO_PLAN)}, **variables}}
    assert may_have_keeper(RunState(hosts, "n1")) is may


class HostVars(UserDict):
    raw_get = UserDict.get


def test_a_result_is_kept_in_a_task_and_not_between_tasks(monkeypatch):
    hostvars, value_of = HostVars(n1=1, n2=2), once_per_task(HostVars.get)
    assert value_of(hostvars, "n1") == 1
    hostvars["n1"] = 3
    monkeypatch.setattr(multiprocessing, "parent_process", object)
    assert value_of(hostvars, "n1") == 3
    hostvars["n1"] = 4
    assert [value_of(hostvars, "n1"), value_of(hostvars, "n2")] == [3, 2]
    assert value_of({"n1": 5}, "n1") == 5


def test_each_operation_has_an_action_of_its_name():
    """Else Ansible would load the collection again for each task."""
    modules = [p for p in PLUGINS.glob("modules/*.py") if "run_module(" in p.read_text("utf-8")]
    assert modules and [p.name for p in modules if not (PLUGINS / "action" / p.name).exists()] == []
