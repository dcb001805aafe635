# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Instances that run only to keep routes reachable, and the cluster's note of them.

The note is a configuration override. So any later play can remove the instances, whether a play or
a keeper has added them, and a saved state has the counts that people asked for. A repair that
must unload an instance first notes the lower count and minimum in the same way.
"""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import NamedTuple

from ..report import short, some

NOTE = "aether-extra-instances"
MINIMUM = "minimum of "  # before an artifact in the note; no slice has such a name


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


def minimums_in(overrides: Mapping[str, str | None]) -> dict[str, Extra]:
    """Read the minimums that a repair has lowered: the wanted one, and the one that it set."""
    entries = _entries(overrides).items()
    return {key.removeprefix(MINIMUM): pair for key, pair in entries if key.startswith(MINIMUM)}


def _entries(overrides: Mapping[str, str | None]) -> dict[str, Extra]:
    try:
        note = json.loads(overrides.get(NOTE) or "{}")
        return {key: Extra(*map(int, counts)) for key, counts in note.items()}
    except (ValueError, TypeError, AttributeError, OverflowError, RecursionError):
        return {}


def as_note(extras: Mapping[str, Extra], minimums: Mapping[str, Extra] | None = None) -> str:
    entries = {**extras, **{MINIMUM + a: pair for a, pair in (minimums or {}).items()}}
    return json.dumps(entries, sort_keys=True) if entries else ""


def wanted_counts(extras: Mapping[str, Extra]) -> dict[str, int]:
    return {artifact: extra.wanted for artifact, extra in extras.items()}


def describe(extras: Mapping[str, Extra]) -> list[str]:
    """Say it once for all slices with the same counts."""
    sentences = []
    for extra in sorted(set(extras.values())):
        names = sorted(short(artifact) for artifact in extras if extras[artifact] == extra)
        verb = "has" if len(names) == 1 else "have"
        sentences.append(
            f"{some(names)} {verb} {extra.running} instances instead of {extra.wanted}, to keep"
            " routes reachable."
        )
    return sentences
