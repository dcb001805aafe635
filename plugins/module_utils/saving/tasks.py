# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Scheduled tasks, and the note of those that are paused only because of a standby."""

from __future__ import annotations

import json
from collections.abc import Collection, Mapping
from typing import NamedTuple

from ..api.untrusted import printable
from ..basics.names import base
from ..cluster.report import short
from .stored import fits

STANDBY_NOTE = "aether-standby-tasks"  # a configuration override; never part of a saved state


class Task(NamedTuple):
    """A method of a slice that the cluster calls, and its section of the configuration."""

    section: str
    artifact: str
    method: str

    @property
    def name(self) -> str:
        return "/".join(self)

    @property
    def in_any_version(self) -> Task:
        return self._replace(artifact=base(self.artifact))

    @property
    def in_words(self) -> str:
        return f"{printable(self.method)} of {short(self.artifact)}"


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
