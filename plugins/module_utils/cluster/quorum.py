# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Counts majorities (docs/product.md 3). A member counts by the seats that it knows."""

from __future__ import annotations

from collections.abc import Set
from typing import NamedTuple


def majority(size: int) -> int:
    """The smallest number that is more than half of ``size``."""
    return size // 2 + 1


class Standing(NamedTuple):
    """What a member knows of its majority.

    ``seen``: ready members that it sees, itself included. ``needed``: how many it needs; 0 if it
    has no peer list.
    """

    id: str
    seen: frozenset[str]
    needed: int

    def holds_without(self, lost: Set[str]) -> bool:
        """Whether it has a quorum when these are gone."""
        return 0 < self.needed <= len(self.seen - lost)
