# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The libraries that slices share, and what a node does about them (docs/product-rc4.md 9)."""

from __future__ import annotations

import re
from collections.abc import Iterable
from typing import NamedTuple

from ...basics.names import as_node_writes

# Libraries of these groups are not copied. The node's own JAR has most of them. Those that it lacks
# make resources, for which a copy does not help: needs.py refuses a slice that uses one.
BUILT_IN = (
    *("org.pragmatica-lite", "org.pragmatica-lite.aether"),
    *("io.netty", "org.apache.logging.log4j", "org.slf4j", "tools.jackson.core"),
)
# The sign before a version -> how many of its parts a loaded one must share. Others only ask for
# a version that is not lower.
SAME_PARTS = {"^": 1, "~": 2, "": 4}


class Library(NamedTuple):
    """``name``: group:name. ``version``: the first one that the slice allows, which a node loads.

    ``sign``: before the version, such as ^. ``is_infra``: no slice loads without it.
    """

    name: str
    version: str
    sign: str = "^"
    is_infra: bool = False

    @property
    def artifact(self) -> str:
        return as_node_writes("%s:%s" % (self.name, self.version))

    @property
    def is_built_in(self) -> bool:
        return not self.is_infra and self.name.partition(":")[0] in BUILT_IN

    @property
    def rank(self) -> tuple[int, int, int, str]:
        """As the node orders versions: 1.0.0 is before 1.0.0-rc1."""
        major, minor, patch, *qualifier = re.split("[.-]", self.version, maxsplit=3)
        return int(major), int(minor), int(patch), "".join(qualifier)

    def works_with(self, loaded: Library) -> bool:
        """Whether a slice gets what it wants on a node that has loaded that version.

        A slice with another version of a [shared] library gets its own copy, if that has a JAR.
        """
        if self.is_infra:
            return loaded.rank >= self.rank
        same = SAME_PARTS.get(self.sign, 0)
        is_allowed = loaded.rank >= self.rank and loaded.rank[:same] == self.rank[:same]
        return is_allowed or not self.is_built_in


def lowest(libraries: Iterable[Library]) -> dict[str, Library]:
    """Name -> the lowest version. A node keeps the one that it has loaded first."""
    return {one.name: one for one in sorted(libraries, key=lambda one: one.rank, reverse=True)}
