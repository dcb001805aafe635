# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Refuses a change after which the cluster would store more than the collection can read back."""

from __future__ import annotations

import json
from collections.abc import Collection, Mapping

from ...basics.findings import Finding
from ...basics.limits import SETTINGS, SETTINGS_SIZE, SLICES

Settings = Mapping[str, object]


def too_many_settings(after: Settings, *accepted: Settings) -> list[Finding]:
    """Refuse settings past a limit. What is no larger than one of ``accepted`` may stay."""
    for limit, measure in ((SETTINGS, len), (SETTINGS_SIZE, _size_of)):
        if measure(after) > max(limit.most, *map(measure, accepted)):
            sentence = (
                f"This change {limit.exceeded}. Remove overrides with aether_settings, or"
                " applications with undeploy, or send less."
            )
            return [Finding("limit", sentence)]
    return []


def too_many_slices(running: Collection[str], wanted: Collection[str]) -> list[Finding]:
    """Both versions of a slice count, because members list both while one replaces the other."""
    if len({*running, *wanted}) <= max(SLICES.most, len(running)):
        return []
    sentence = f"With the slices that run, this blueprint {SLICES.exceeded}. Use a second cluster."
    return [Finding("limit", sentence)]


def _size_of(settings: Settings) -> int:
    """Count the bytes in a member's answer, at most."""
    return len(json.dumps(dict(settings)))
