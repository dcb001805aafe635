# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Each condition of the safety tasks comes out true and false where conditions/ expects that."""

from __future__ import annotations

import json
import re
import subprocess
import sys
from pathlib import Path

import pytest
from task_conditions import task_files

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
RIGHT = "step.drains and result.failure is defined"
CASES = {
    "runs": {"step.drains": True, "result.failure": "no room"},
    "skips": [{"step.drains": False}, {"result.failure": None}],
}
FAULTS = {
    "or for and": {"when": RIGHT.replace("and", "or")},
    "misspelled field": {"when": RIGHT.replace("drains", "drain")},
    "misspelled optional key": {"when": RIGHT.replace("failure", "failur")},
    "misspelled gate": {"when": "lookup('pragmatica.aether._gate', 'rols_back')"},
    "lost operand": {"when": "step.drains"},
    "lost condition": {},
    "new operand": {"when": [RIGHT, "not ansible_check_mode"]},
    "new operand of a variable": {
        "when": "is_due",
        "vars": {"is_due": "{{ (" + RIGHT + ") or force is defined }}"},
    },
    "new keyword": {"when": RIGHT, "failed_when": False},
    "applied keyword": {"when": RIGHT, "include_tasks": {"apply": {"ignore_errors": True}}},
}


def check(root):
    command = [sys.executable, HERE / "check_conditions.py"]
    return subprocess.run(command, cwd=root, input="", capture_output=True, text=True)


def write(path, text):
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text)


def test_each_condition_is_seen_both_ways():
    done = check(ROOT)
    write(ROOT / ".dev/reports/conditions.txt", done.stdout)
    if done.returncode:
        pytest.fail(f"See 'Conditions' in tests/README.md.\n{done.stderr}", pytrace=False)
    assert "roles/aether_roll/" in done.stdout


def test_each_task_chooses_a_saved_state_by_the_rule_for_its_moment():
    """With the rule for a request, one host's copy would fill a new cluster unasked."""
    moments = {
        (path.name, moment)
        for path in task_files(ROOT)
        for moment in re.findall(r"^ +moment: (.+)", path.read_text(encoding="utf-8"), re.M)
    }
    assert moments == {
        ("after_start.yml", "after_start"),
        ("state.yml", "before_full_restart"),
        ("restore_state.yml", "on_request"),
        ("save_state.yml", "before_backup"),
    }


@pytest.mark.processes
def test_the_check_finds_each_kind_of_fault(tmp_path):
    tasks = {"right": {"when": RIGHT}, "seen one way": {"when": "step.drains"}, **FAULTS}
    cases = {**dict.fromkeys(tasks, CASES), "seen one way": {"runs": CASES["runs"]}}
    files = {
        "roles/own/tasks/main.yml": [{"name": name, **task} for name, task in tasks.items()],
        "playbooks/new.yml": [{"tasks": [{"block": [{"name": "new file", "when": RIGHT}]}]}],
        "tests/gates/conditions/own.yml": {"roles/own/tasks/main.yml": cases},
    }
    for name, content in files.items():
        write(tmp_path / name, json.dumps(content))
    done = check(tmp_path)
    problems = [line for line in done.stderr.splitlines() if line.startswith(tuple(files))]
    assert {line.split(": ")[1] for line in problems} == {*FAULTS, "seen one way", "new file"}
    assert done.returncode == 1
