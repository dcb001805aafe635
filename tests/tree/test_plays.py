# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""No ansible.cfg and no variable of an inventory changes what the plays rely on."""

from __future__ import annotations

from pathlib import Path

import yaml
from yaml_parts import mappings

ROOT = Path(__file__).resolve().parents[2]
PLAYBOOKS = sorted((ROOT / "playbooks").glob("*.yml"))
TASK_FILES = [*PLAYBOOKS, *sorted((ROOT / "roles").glob("*/tasks/*.yml"))]
# With "free", hosts do not wait for each other, and run_once runs on each of them. With
# any_errors_fatal, a play goes on after an unreachable host. A time limit ends a change half-way.
KEYWORDS = {"strategy": "linear", "any_errors_fatal": False, "timeout": 0}


def plays():
    for path in PLAYBOOKS:
        for play in yaml.safe_load(path.read_text(encoding="utf-8")):
            if "hosts" in play:
                yield "%s: %s" % (path.name, play["name"]), play


def test_every_play_sets_what_it_relies_on():
    assert sum(1 for _play in plays()) > 20
    wrong = [
        (name, keyword)
        for name, play in plays()
        for keyword, value in KEYWORDS.items()
        if play.get(keyword, "missing") != value
    ]
    assert wrong == []


def test_every_play_says_whether_it_gathers_facts():
    assert [name for name, play in plays() if "gather_facts" not in play] == []


def test_tasks_of_a_play_need_no_variable_of_its_roles():
    """With private_role_vars they would not have it. ``import_role`` with ``public`` gives it."""
    assert [name for name, play in plays() if "roles" in play and "tasks" in play] == []


def test_tasks_on_the_controller_need_no_sudo():
    """The variable ansible_become of the inventory wins over the keyword become."""
    files = [(path, yaml.safe_load(path.read_text(encoding="utf-8"))) for path in TASK_FILES]
    delegated = [
        (path.name, task.get("name"), task.get("vars", {}).get("ansible_become"))
        for path, content in files
        for task in mappings(content)
        if task.get("delegate_to") == "localhost"
    ]
    assert delegated
    assert [task for task in delegated if task[2] is not False] == []


def test_an_ansible_core_that_is_too_old_can_read_every_play():
    """Its first task refuses that release by name. ansible-core 2.16 does not know these words."""
    tasks = [
        task for path in TASK_FILES for task in mappings(yaml.safe_load(path.read_text("utf-8")))
    ]
    assert [task for task in tasks if "break_when" in task.get("loop_control", {})] == []
    imported = [
        task["ansible.builtin.import_role"]
        for task in tasks
        if "ansible.builtin.import_role" in task
    ]
    assert imported
    assert [role for role in imported if "public" in role] == []


def test_no_play_overrules_the_pipelining_of_the_inventory():
    parts = [part for _name, play in plays() for part in mappings(play)]
    values = {part["ansible_pipelining"] for part in parts if "ansible_pipelining" in part}
    assert values == {"{{ hostvars[inventory_hostname].ansible_pipelining | default(true) }}"}


def variables_defined_in(path):
    content = yaml.safe_load(path.read_text("utf-8"))
    if path.parent.name in ("vars", "defaults"):
        yield from content
    for part in mappings(content):
        yield from part.get("vars", ())
        yield from part.get("ansible.builtin.set_fact", ())
        yield from (part[key] for key in ("register", "loop_var", "index_var") if key in part)


def test_every_variable_has_the_prefix():
    """A user's own variable of the same name would win with -e."""
    paths = [*ROOT.glob("playbooks/**/*.yml"), *ROOT.glob("roles/*/*/*.yml")]
    names = {name for path in paths for name in variables_defined_in(path)}
    assert "aether__member_step" in names
    assert {name for name in names if not name.startswith(("aether_", "ansible_", "{{"))} == set()
