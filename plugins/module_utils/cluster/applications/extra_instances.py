# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the note that old states have of instances which ran only for the sake of routes."""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import NamedTuple

NOTE = "aether-extra-instances"


class Extra(NamedTuple):
    wanted: int
    running: int

    def explains(self, count: int) -> bool:
        """Tell whether a slice has this count for the sake of routes."""
        is_raised = 0 < self.wanted < count <= self.running
        is_lowered = 0 < count == self.running < self.wanted
        return is_raised or is_lowered


def from_note(overrides: Mapping[str, str | None], targets: Mapping[str, int]) -> dict[str, Extra]:
    """Read the slices that still have a noted count. A count that was set since then stays."""
    return {
        artifact: Extra(extra.wanted, targets[artifact])
        for artifact, extra in _entries(overrides).items()
        if extra.explains(targets.get(artifact, 0))
    }


def _entries(overrides: Mapping[str, str | None]) -> dict[str, Extra]:
    try:
        note = json.loads(overrides.get(NOTE) or "{}")
        return {key: Extra(*map(int, counts)) for key, counts in note.items()}
    except (ValueError, TypeError, AttributeError, OverflowError, RecursionError):
        return {}
