# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A state as named checksums. They tell later what has changed, and hold no values."""

from __future__ import annotations

import hashlib

from ..cluster.switchover.sides import INSTANCES
from .state import State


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
    return {name: checksum(value) for name, value in parts.items()}
