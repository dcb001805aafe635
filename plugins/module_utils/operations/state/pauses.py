# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Pauses and resumes scheduled tasks, for people and for a standby (docs/product.md 9).

A standby notes a task before it pauses it, and resumes only noted ones. So a pause that people have
set outlasts it, and an interrupted run leaves no pause that looks like theirs.
"""

from __future__ import annotations

import json
from collections.abc import Collection, Mapping
from weakref import WeakKeyDictionary

from ...api.management.scheduled_task import Task
from ...saving.stored import fits
from ..applications.released import write_note
from ..session import Session
from ..via_leader import ask, write_through

STANDBY_NOTE = "aether-standby-tasks"  # a configuration override; never part of a saved state
_remembered: WeakKeyDictionary[Session, set[Task]] = WeakKeyDictionary()


def read_tasks(session: Session) -> Mapping[Task, bool]:
    return ask(session, session.dialect.scheduled_tasks)


def pause(session: Session, tasks: Collection[Task]) -> None:
    """Pause listed tasks until people resume them. Raises AetherError."""
    _set_paused(session, tasks, True)
    _note(session, _noted(session).difference(tasks))


def remember(session: Session) -> None:
    """Read people's pauses, once in a session: a rollback needs them, too. Raises AetherError."""
    if session not in _remembered:
        paused = {task for task, is_paused in read_tasks(session).items() if is_paused}
        of_people = paused - _noted(session) if paused else paused
        _remembered[session] = {task.in_any_version for task in of_people}


def pause_again(session: Session) -> None:
    """Pause the remembered tasks in each version that is listed now. Raises AetherError."""
    if wanted := _remembered.get(session):
        running = [task for task, is_paused in read_tasks(session).items() if not is_paused]
        _set_paused(session, [task for task in running if task.in_any_version in wanted], True)


def pause_for_standby(session: Session, tasks: Collection[Task]) -> None:
    """Pause running tasks until ``end_standby``. Raises AetherError."""
    _note(session, _noted(session).union(tasks))
    _set_paused(session, tasks, True)


def end_standby(session: Session) -> set[Task]:
    """Resume the tasks that the standby has paused, and return them. Raises AetherError."""
    noted = _noted(session)
    listed = read_tasks(session) if noted else {}
    paused = {task for task in noted if listed.get(task)}
    resume(session, paused)
    _note(session, ())
    return paused


def resume(session: Session, tasks: Collection[Task]) -> None:
    _set_paused(session, tasks, False)


def in_words(tasks: Collection[Task]) -> str:
    return ", ".join(sorted(task.in_words for task in tasks))


def _set_paused(session: Session, tasks: Collection[Task], paused: bool) -> None:
    for task in sorted(tasks):

        def took_effect(task: Task = task) -> bool:
            return read_tasks(session).get(task) == paused

        why = f"{task.in_words} must be paused" if paused else f"{task.in_words} must run"
        write_through(session, session.dialect.set_paused(task, paused), why, took_effect)


def _noted(session: Session) -> set[Task]:
    return from_note(ask(session, session.dialect.overrides))


def _note(session: Session, tasks: Collection[Task]) -> None:
    write_note(session, STANDBY_NOTE, _as_note(tasks), "note the tasks that the standby pauses")


def _as_note(tasks: Collection[Task]) -> str:
    return json.dumps(sorted(tasks)) if tasks else ""


def from_note(overrides: Mapping[str, str | None]) -> set[Task]:
    """Read the tasks that the standby has paused. A damaged note has none."""
    try:
        entries = json.loads(overrides.get(STANDBY_NOTE) or "[]")
    except (ValueError, RecursionError):
        return set()
    if not fits(entries, [[str]]):
        return set()
    return {Task(*entry) for entry in entries if len(entry) == len(Task._fields)}
