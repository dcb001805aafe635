# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a change of slices is asked to do."""

from __future__ import annotations

from dataclasses import dataclass

from ...cluster.blueprints import Blueprint
from ...cluster.slice_plan import ALLOWABLE


@dataclass(frozen=True)
class Request:
    """Apply ``blueprint``, or scale ``artifact`` to ``instances``, or delete ``delete_id``."""

    blueprint: Blueprint | None = None
    artifact: str = ""
    instances: int = 0
    delete_id: str = ""

    allowed: frozenset[str] = frozenset(ALLOWABLE)  # codes of refusals that do not count
    timeout: float = 60.0
    stable_for: float = 0.0
    cli: str = "aether-cli"
    rollback_on_failure: bool = False
    # Also store a file that has nothing but slices, so a saved state knows that nothing is missing.
    keep_file: bool = False
    # It is done when each slice has its minimum, and the other instances do not come.
    accepts_minimum: bool = False
    is_follow_up: bool = False  # it is part of another change
    is_undo: bool = False  # it is not undone itself
