# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The note of the scheduled tasks that are paused only because of a standby."""

from __future__ import annotations

import json
from collections.abc import Collection, Mapping

from ..api.management.scheduled_task import Task
from .stored import fits

STANDBY_NOTE = "aether-standby-tasks"  # a configuration override; never part of a saved state


def as_note(tasks: Collection[Task]) -> str:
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
