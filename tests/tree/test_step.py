# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A member's step is built once, in Python, and everything else only reads it (docs/design.md)."""

from __future__ import annotations

import re

import yaml
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.member_step import (
    Graceful,
    MemberStep,
)
from test_python import ROOT, run

PYTHON = [*ROOT.glob("plugins/**/*.py"), *ROOT.glob("playbooks/**/*.py")]
YAML = [*ROOT.glob("roles/*/*/*.yml"), *ROOT.glob("playbooks/**/*.yml")]
# Tasks pass these to their own action. They are no results.
OF_TASKS = {"aether__if_reachable", "aether__options", "aether__stopped"}
TYPOS = """
from dataclasses import replace
from {plugins}.module_utils.cluster.member_step import MemberStep
step = MemberStep.from_data(dict())
print(step.after_hook, replace(step, reboot=True))
print(step.after_hok)
print(step.graceful and step.graceful.timeot)
replace(step, rebot=True)
step.lost = ()
"""


def matches(pattern, paths):
    """Each match, with the name of its file."""
    return {(path.name, m) for path in paths for m in re.findall(pattern, path.read_text("utf-8"))}


def test_one_file_reads_registered_results():
    names = matches(r"""["'](aether__\w*)""", PYTHON)
    assert {file for file, name in names if name not in OF_TASKS} == {"run_state.py"}


def test_nothing_adds_keys_to_a_step_or_reads_it_untyped():
    # Their dictionaries are the rows of a report, and results or arguments of earlier releases.
    others = ("report/change_report.py", "legacy_results.py", "legacy/filters.py")
    sources = [path for path in PYTHON if not str(path).endswith(others)]
    as_dictionary = r"""\{\*\*(?:\w+\.)?step[,}]|\b_?step(?:"\])?(?:\[["']|\.get\(|\.update\()"""
    assert matches(as_dictionary, sources) == set()
    assert matches(r"step \| (?:ansible.builtin.)?combine", YAML) == set()


def test_the_role_has_at_most_ten_derived_variables():
    variables = yaml.safe_load((ROOT / "roles/aether_step/vars/main.yml").read_text("utf-8"))
    assert len(variables) <= 10


def test_tasks_read_only_fields_that_a_step_has():
    step = MemberStep("n1", "restart", graceful=Graceful("/mark")).as_data()
    fields = {*step, *(f"graceful.{name}" for name in step["graceful"])}
    read = {field for _file, field in matches(r"(?<![/\w])member_step\.([\w.]+)", YAML)}
    assert read and read <= fields


def test_a_misspelled_field_fails_mypy():
    program = TYPOS.format(plugins="ansible_collections.pragmatica.aether.plugins")
    _code, output = run("mypy", "--command", program)
    errors = re.findall(r'error: .*(?:attribute|argument|Property) "(\w+)"', output)
    assert errors == ["after_hok", "timeot", "rebot", "lost"], output
