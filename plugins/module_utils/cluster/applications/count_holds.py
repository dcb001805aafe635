# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keeps the autoscaler from slices, with thresholds that no load reaches.

The thresholds hold whatever count a slice has, so scaling needs no new blueprint. maxInstances
would: the autoscaler falls back to it from a higher count (docs/product.md 9).
"""

from __future__ import annotations

from collections.abc import Collection

from ...basics.errors import Data
from .blueprint_text import with_lines
from .blueprints import Blueprint, from_toml

THRESHOLDS = frozenset({"scaleUpThreshold", "scaleDownThreshold"})
# Part of stored files. Other words here would make the thresholds in those the user's.
HOLD = (
    "# pragmatica.aether holds the count against the autoscaler.\n"
    "scaleUpThreshold = 1e300\n"
    "scaleDownThreshold = -1e300\n"
)


def with_holds(blueprint: Blueprint, artifacts: Collection[str]) -> Blueprint:
    """Return the blueprint with these slices held, except those with a threshold of their own."""

    def needs_hold(entry: Data) -> bool:
        return entry.get("artifact") in artifacts and THRESHOLDS.isdisjoint(entry)

    return _with_text(blueprint, with_lines(blueprint.text, HOLD, needs_hold))


def without_holds(blueprint: Blueprint) -> Blueprint:
    """Return the blueprint without the thresholds of ``with_holds``."""
    return _with_text(blueprint, blueprint.text.replace(HOLD, ""))


def _with_text(blueprint: Blueprint, text: str) -> Blueprint:
    if text == blueprint.text:
        return blueprint
    return from_toml(text)[0] or blueprint
