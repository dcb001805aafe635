# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Where the seconds of a play go, by what callback/task_seconds.py has written."""

from __future__ import annotations

import json
import time
from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from itertools import groupby
from pathlib import Path
from typing import Any
from unittest.mock import patch

from lab import Lab

CALLBACKS = Path(__file__).resolve().parent / "callback"
BEFORE = "(before the first task)"
SKIPPED = "(tasks that were only skipped)"
BETWEEN = "(between tasks, and after the last)"


@dataclass(frozen=True)
class Task:
    """One task, from its start to its last result. ``skipped``: on all of its hosts."""

    name: str
    started: float
    seconds: float
    skipped: bool


def environment(record: Path) -> dict[str, str]:
    """Return the variables with which Ansible records its tasks in this file."""
    return {"ANSIBLE_CALLBACK_PLUGINS": str(CALLBACKS), "TASK_SECONDS": str(record)}


def read_tasks(record: Path) -> list[Task]:
    lines = map(json.loads, record.read_text(encoding="utf-8").splitlines())
    tasks = []
    for started, group in groupby(lines, key=lambda result: result["started"]):
        results = list(group)
        last = results[-1]
        skipped = all(result["skipped"] for result in results)
        tasks.append(Task(last["name"], started, last["ended"] - started, skipped))
    return tasks


def profile_lines(tasks: Sequence[Task], started: float, seconds: float) -> list[str]:
    """Return seconds, count and name of the tasks, largest first. They add up to ``seconds``."""
    by_name = defaultdict(list)
    for task in tasks:
        by_name[SKIPPED if task.skipped else task.name].append(task.seconds)
    rows = [(sum(times), f"{len(times)}x", name) for name, times in by_name.items()]
    before = tasks[0].started - started
    between = seconds - before - sum(task.seconds for task in tasks)
    rows += [(before, "", BEFORE), (between, "", BETWEEN)]
    return [f"{total:8.2f} {count:>5}  {name}" for total, count, name in sorted(rows, reverse=True)]


def play_seconds(lab: Lab, name: str, profile: bool, **options: Any) -> float:
    """Run a play, and return the seconds of the whole command. ``profile``: print where they go."""
    record = lab.folder / "task-seconds"
    record.unlink(missing_ok=True)
    started = time.monotonic()
    with patch.dict(lab.settings, environment(record) if profile else {}):
        lab.play(name, **options)
    seconds = time.monotonic() - started
    if profile:
        print("\n".join(profile_lines(read_tasks(record), started, seconds)), flush=True)
    return round(seconds, 1)
