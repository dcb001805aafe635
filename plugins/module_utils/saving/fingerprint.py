# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A state as named checksums. They tell later what has changed, and hold no values."""

from __future__ import annotations

import hashlib

from ..api.management.scheduled_task import Task
from ..cluster.switchover.sides import INSTANCES, Fingerprint
from .difference import DEPLOYMENT_NOTE
from .state import State

PAUSE = "pause of "


def checksum(value: object) -> str:
    return hashlib.sha256(repr(value).encode()).hexdigest()[:16]


def fingerprint(state: State) -> dict[str, str]:
    parts: dict[str, object] = {}
    for blueprint in state.blueprints:
        parts[f"blueprint {blueprint.id}"] = sorted(blueprint.artifacts)
    for artifact, count in (state.counts or {}).items():
        parts[f"{INSTANCES} {artifact}"] = count
    for metric, levels in state.thresholds.items():
        parts[f"threshold {metric}"] = levels
    for logger, level in state.levels.items():
        parts[f"logging level {logger}"] = level
    for key, value in state.overrides.items():
        parts[f"configuration override {key}"] = value
    for task in state.pauses:
        parts[PAUSE + task.name] = True
    return {_escaped(name): checksum(value) for name, value in parts.items()}


def _escaped(name: str) -> str:
    """Spell a name so that it passes through a task's result, and differs from each other one."""
    return name if name.isprintable() else repr(name)[1:-1]


def paused_in(state: Fingerprint) -> set[Task]:
    names = [name.removeprefix(PAUSE) for name in state if name.startswith(PAUSE)]
    return {Task(*name.rsplit("/", 2)) for name in names}


def not_from(source: Fingerprint, copy: Fingerprint) -> list[str]:
    """Name the parts of a copy that its source lacks, or has with another value.

    Counts may differ, and so may the slices that each Aether version adds to a blueprint: each
    slice is a part of its own. A hidden value equals any other.
    """
    hidden = checksum(None)
    strays = []
    for name, value in sorted(copy.items()):
        if DEPLOYMENT_NOTE.search(name):
            continue
        may_differ = name.startswith((INSTANCES, "blueprint "))
        is_hidden = hidden in (value, source.get(name))
        if name not in source or not (value == source[name] or may_differ or is_hidden):
            strays.append(name)
    return strays
