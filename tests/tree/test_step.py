# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Steps, plans and the end of a run are built in Python, and YAML only reads them."""

from __future__ import annotations

import re
from dataclasses import fields

import pytest
import yaml
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.member_step import (
    Graceful,
    MemberStep,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.plan import Step
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run.batch import (
    Batch,
    End,
    Planned,
    Wanted,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run.gates import Gates
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run.host_plan import HostPlan
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run.run_end import RunEnd
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run_state import (
    ClusterBefore,
    CountsToSet,
    PlanMessages,
    RegisteredPlan,
)
from support.files.python_tools import ROOT, run

PYTHON = [*ROOT.glob("plugins/**/*.py"), *ROOT.glob("playbooks/**/*.py")]
YAML = [*ROOT.glob("roles/*/*/*.yml"), *ROOT.glob("playbooks/**/*.yml")]
# Tasks pass these to their own action. They are no results.
OF_TASKS = {"aether__if_reachable", "aether__stopped"}
PLAN_PARTS = (RegisteredPlan, ClusterBefore, PlanMessages, CountsToSet)
OF_PLAN = {field.name for part in PLAN_PARTS for field in fields(part)}
TYPOS = """
from dataclasses import replace
from {plugins}.module_utils.cluster.members.member_step import MemberStep
step = MemberStep.from_data(dict())
print(step.after_hook, replace(step, stays_member=True))
print(step.after_hok)
print(step.graceful and step.graceful.dely)
replace(step, rebot=True)
step.lost = ()
"""


def matches(pattern, paths):
    """Each match, with the name of its file."""
    return {(path.name, m) for path in paths for m in re.findall(pattern, path.read_text("utf-8"))}


def test_only_the_run_state_and_the_gates_read_registered_results():
    names = matches(r"""["'](aether__\w*)""", PYTHON)
    assert {file for file, name in names if name not in OF_TASKS} == {"run_state.py", "gates.py"}


def test_nothing_adds_keys_to_a_step_or_reads_it_untyped():
    # Their dictionaries are the rows of a report.
    others = "report/change_report.py"
    sources = [path for path in PYTHON if not str(path).endswith(others)]
    as_dictionary = r"""\{\*\*(?:\w+\.)?step[,}]|\b_?step(?:"\])?(?:\[["']|\.get\(|\.update\()"""
    assert matches(as_dictionary, sources) == set()
    assert matches(r"step \| (?:ansible.builtin.)?combine", YAML) == set()


@pytest.mark.parametrize("role", ["aether_keeper", "aether_plan", "aether_roll"])
def test_the_role_has_at_most_ten_derived_variables(role):
    variables = yaml.safe_load((ROOT / "roles" / role / "vars/main.yml").read_text("utf-8"))
    assert len(variables) <= 10


def test_tasks_read_only_fields_that_a_step_has():
    step = MemberStep(Step("n1", "restart"), graceful=Graceful("/mark")).as_data()
    known = {*step, *(f"graceful.{name}" for name in step["graceful"])}
    read = {field for _file, field in matches(r"(?<![/\w])aether__member_step\.([\w.]+)", YAML)}
    assert read and read <= known


@pytest.mark.parametrize(
    ("name", "known"),
    [
        ("aether__host_plan", {field.name for field in fields(HostPlan)}),
        ("aether__batch", {field.name for field in fields(Batch)}),
        ("aether__batch.end", {field.name for field in fields(End)}),
        ("aether__batch.planned", {field.name for field in fields(Planned)}),
        ("aether__own_play.wanted", {field.name for field in fields(Wanted)}),
        ("aether__run_end", {field.name for field in fields(RunEnd)}),
        ("aether__plan.plan", {"steps", *OF_PLAN} - {"before", "messages", "counts"}),
    ],
    ids=["host_plan", "batch", "batch_end", "batch_planned", "batch_wanted", "run_end", "plan"],
)
def test_tasks_read_only_fields_that_a_plan_has(name, known):
    read = {field for _file, field in matches(rf"(?<![/\w.]){name}\.(?!yml)(\w+)", YAML)}
    assert read and read - known == set()


def test_tasks_read_each_decision_about_the_end_of_a_run():
    """A constant in place of one, such as ``require: majority``, would weaken the last checks."""
    read = {field for _file, field in matches(r"aether__run_end\.(\w+)", YAML)}
    read_by_key = {"may_restart"}
    assert {field.name for field in fields(RunEnd)} - read <= read_by_key


def test_tasks_read_each_gate_and_no_other():
    read = {name for _file, name in matches(r"\._gate', '(\w+)'", YAML)}
    assert read == {name for name in vars(Gates) if not name.startswith("_")}


def test_a_misspelled_field_fails_mypy():
    program = TYPOS.format(plugins="ansible_collections.pragmatica.aether.plugins")
    _code, output = run("mypy", "--command", program)
    errors = re.findall(r'error: .*(?:attribute|argument|Property) "(\w+)"', output)
    assert errors == ["after_hok", "dely", "rebot", "lost"], output
