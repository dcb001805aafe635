# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The table of API roles in docs/site/tls.md says what the code demands of a key."""

from __future__ import annotations

import ast
import re
from dataclasses import dataclass
from pathlib import Path
from unittest.mock import MagicMock

import jinja2
import pytest
import yaml
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.applications.blueprints import (
    Document,
    Slice,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.applications.slice_plan import (
    SlicePlan,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha import (
    slice_rules as april_rules,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    slice_rules as rc4_rules,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state import for_all
from yaml_parts import mappings

ROOT = Path(__file__).resolve().parents[2]
ROLES = ["VIEWER", "OPERATOR", "ADMIN"]

ONE_AT_A_TIME = "Change members one at a time"
ALL_AT_ONCE = "Restart all nodes at once"
NEW_MINIMUM = "Change a slice's minimum"
SAME_SLICES = "Apply a blueprint that has the running slices and versions"
OTHER_SLICES = "Deploy a new application, another version or other slices"

# Each file that calls key_refusals with a fixed role, and the task that it stands for.
FIXED_DEMANDS = {
    "generations/alpha/drains/drain.py": "Drain a member",
    "generations/alpha/instances/held_counts.py": NEW_MINIMUM,
    "generations/alpha/keeper/lost_parts.py": "Upload a JAR",
    "operations/applications/application.py": "Repair a migration",
    "operations/applications/artifact.py": "Upload a JAR",
    "operations/state/state.py": "Restore a state",
}
# The other calls. Each has a test below, except the first: it only chooses between two requests.
OTHER_DEMANDS = {
    "generations/alpha/instances/applying.py": ["'ADMIN'"],
    "operations/applications/planning.py": ["session.slice_rules.role_for(plan)"],
    "operations/members/plan/plan_info.py": ["params['key_role']"],
    "operations/members/preflight.py": ["params['key_role']"],
    "operations/state/for_all.py": ["role"],
}


@dataclass(frozen=True)
class Row:
    playbooks: list[str]
    modules: list[str]
    april: str
    rc4: str


def read_table() -> dict[str, Row]:
    page = (ROOT / "docs/site/tls.md").read_text(encoding="utf-8")
    section = page.partition("\n## Which role a key needs\n")[2].partition("\n## ")[0]
    _head, *lines = re.findall(r"^\| (.*) \|$", section, re.M)
    table = {}
    for line in lines:
        task, playbooks, modules, april, rc4 = (cell.strip() for cell in line.split("|"))
        names = re.findall(r"`(\w+)`", playbooks)
        table[task] = Row(names, re.findall(r"`(aether_\w+)`", modules), april, rc4)
    return table


TABLE = read_table()


def tasks_in(path: str | Path) -> list[dict]:
    return list(mappings(yaml.safe_load((ROOT / path).read_text(encoding="utf-8"))))


def values_of(key: str, tasks: list[dict]) -> list[str]:
    return [task[key] for task in tasks if key in task]


def public_playbooks() -> dict[str, list[dict]]:
    return {
        path.stem: tasks_in(path)
        for path in ROOT.glob("playbooks/*.yml")
        if "\n# Part of " not in path.read_text(encoding="utf-8")
    }


PLAYBOOKS = public_playbooks()


def rows_of_playbook(name: str) -> list[Row]:
    return [row for row in TABLE.values() if name in row.playbooks]


def ranks(rows: list[Row]) -> list[int]:
    return [ROLES.index(row.april) for row in rows]


def test_the_table_has_every_playbook_and_only_modules_that_exist():
    assert {name for row in TABLE.values() for name in row.playbooks} == set(PLAYBOOKS)
    modules = {path.stem for path in ROOT.glob("plugins/modules/*.py")}
    assert {name for row in TABLE.values() for name in row.modules} <= modules


def test_each_check_of_the_key_has_its_row():
    folder = ROOT / "plugins" / "module_utils"
    demands = {}
    for path in folder.rglob("*.py"):
        source = path.read_text(encoding="utf-8")
        for node in ast.walk(ast.parse(source)) if "key_refusals(" in source else ():
            if isinstance(node, ast.Call) and ast.unparse(node.func).endswith("key_refusals"):
                name = str(path.relative_to(folder))
                demands.setdefault(name, []).append(ast.unparse(node.args[0]))
    by_table = {name: [repr(TABLE[task].april)] for name, task in FIXED_DEMANDS.items()}
    by_table["operations/applications/held_counts.py"] = [repr(TABLE[NEW_MINIMUM].rc4)]
    assert demands == by_table | OTHER_DEMANDS
    shared = [TABLE[task] for name, task in FIXED_DEMANDS.items() if name.startswith("operations")]
    assert [row.rc4 for row in shared] == [row.april for row in shared]


def change_of(playbook: str) -> str | None:
    """Return the aether_change with which a playbook plans. recover imports full_restart."""
    tasks = PLAYBOOKS[playbook]
    if "full_restart.yml" in values_of("ansible.builtin.import_playbook", tasks):
        return change_of("full_restart")
    return next(iter(values_of("aether_change", tasks)), None)


def test_a_change_of_members_has_the_role_of_its_plan():
    (template,) = values_of("key_role", tasks_in("roles/aether_plan/tasks/plan.yml"))
    demanded = {
        name: (jinja2.Template(template).render(aether_change=change_of(name)),) * 2
        for name in PLAYBOOKS
        if change_of(name)
    }
    rows = [TABLE[ONE_AT_A_TIME], TABLE[ALL_AT_ONCE]]
    assert demanded == {name: (row.april, row.rc4) for row in rows for name in row.playbooks}


def test_no_other_task_demands_a_role():
    """On 1.0.0-rc4, other changes go through form_anew.yml, too."""
    paths = [*ROOT.glob("playbooks/**/*.yml"), *ROOT.glob("roles/*/tasks/*.yml")]
    demanding = {p.name for p in paths if " key_role:" in p.read_text(encoding="utf-8")}
    assert demanding == {"plan.yml", "form_anew.yml", "verdict.yml"}
    assert values_of("key_role", tasks_in("playbooks/form_anew.yml")) == [TABLE[ALL_AT_ONCE].rc4]


def test_preflight_has_the_default_of_its_role():
    defaults = tasks_in("roles/aether_preflight/defaults/main.yml")
    (role,) = values_of("aether_preflight_key_role", defaults)
    assert [(row.april, row.rc4) for row in rows_of_playbook("preflight")] == [(role, role)]


def applying(*artifacts: str, step: str = "apply", identity: str = "shop") -> SlicePlan:
    """Plan a blueprint for a cluster in which shop runs cart:1."""
    slices = {artifact: Slice(artifact, 3, 2) for artifact in artifacts}
    documents = [Document("shop", {"cart:1": 2})]
    return SlicePlan(step=step, id=identity, documents=documents, slices=slices)


@pytest.mark.parametrize(
    ("task", "plan"),
    [
        ("Scale a slice", SlicePlan(step="scale")),
        (NEW_MINIMUM, SlicePlan(step="scale", new_minimum=2)),
        (SAME_SLICES, applying("cart:1")),
        (OTHER_SLICES, applying("mail:1", identity="new")),
        (OTHER_SLICES, applying("cart:2")),
        (OTHER_SLICES, applying("cart:1", "mail:1")),
        (OTHER_SLICES, applying("mail:1", step="replace")),
        ("Remove an application", applying(step="delete")),
    ],
)
def test_a_change_of_slices_has_the_role_of_each_generation(task, plan):
    demanded = [rules.SliceRules(None).role_for(plan) for rules in (april_rules, rc4_rules)]
    assert demanded == [TABLE[task].april, TABLE[task].rc4]


@pytest.mark.parametrize(
    ("task", "setting"),
    [
        ("Set a threshold or an override", "cpu.usage"),
        ("Set a threshold or an override", "config shop.name"),
        ("Set a logging level", "logging org.example"),
    ],
)
def test_a_setting_has_the_role_that_is_checked(task, setting, monkeypatch):
    check = MagicMock(side_effect=PermissionError)
    monkeypatch.setattr(for_all, "key_refusals", check)
    monkeypatch.setattr(for_all, "ask", MagicMock(return_value={}))
    monkeypatch.setattr(for_all, "unsafe_to_write", MagicMock(return_value=[]))
    with pytest.raises(PermissionError):
        for_all.set_for_all(MagicMock(), MagicMock(), {setting: "1"}, MagicMock(), dict, node="n1")
    role, _session = check.call_args.args
    assert (role, role) == (TABLE[task].april, TABLE[task].rc4)


@pytest.mark.parametrize("playbook", sorted(PLAYBOOKS))
def test_a_playbook_needs_no_less_than_its_modules(playbook):
    used = {str(key).rpartition(".")[2] for task in PLAYBOOKS[playbook] for key in task}
    highest = max(ranks(rows_of_playbook(playbook)))
    for module in used:
        rows = [row for row in TABLE.values() if module in row.modules]
        assert min(ranks(rows), default=0) <= highest, module
