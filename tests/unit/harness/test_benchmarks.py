# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The benchmarks run seldom. Here they at least find what they import, and profile a play."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest

pytestmark = pytest.mark.processes

ROOT = Path(__file__).resolve().parents[3]


def test_the_benchmarks_find_what_they_import():
    names = run_python("import run; print(*run.BENCHMARKS)").split()
    assert names == ["playbooks", "many-jars", "archive"]


def test_a_profile_sums_tasks_by_name_and_accounts_for_every_second(tmp_path):
    results = [
        ("Restart", 101, 102, False),
        ("Restart", 101, 104, True),  # another host has skipped it
        ("Reboot", 104, 104.25, True),
        ("Drain", 105, 109, False),
        ("Restart", 109, 111, False),
    ]
    lines = [json.dumps(dict(zip(("name", "started", "ended", "skipped"), r))) for r in results]
    record = tmp_path / "record"
    record.write_text("\n".join(lines))
    shown = run_python(
        "import pathlib, run, task_times\n"
        f"tasks = task_times.read_tasks(pathlib.Path({str(record)!r}))\n"
        "print(*task_times.profile_lines(tasks, started=100, seconds=12), sep='\\n')"
    )
    assert [" ".join(line.split()) for line in shown.splitlines()] == [
        "5.00 2x Restart",
        "4.00 1x Drain",
        "1.75 (between tasks, and after the last)",
        "1.00 (before the first task)",
        "0.25 1x (tasks that were only skipped)",
    ]


def run_python(program):
    """Return what it prints. The benchmarks change sys.path, so they get a process of their own."""
    paths = [str(ROOT / "tests" / "bench"), str(ROOT / ".dev" / "collections")]
    done = subprocess.run(
        [sys.executable, "-c", program],
        env={**os.environ, "PYTHONPATH": os.pathsep.join(paths)},
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stderr
    return done.stdout
