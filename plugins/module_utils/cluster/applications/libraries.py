# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The libraries that slices share, and what a node does about them (docs/product.md 9)."""

from __future__ import annotations

import re
from typing import NamedTuple

from ...basics.names import as_node_writes

# Libraries of these groups are not copied, because the node's own JAR has them.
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
        """The three numbers of the version, and what follows them."""
        major, minor, patch, *qualifier = re.split("[.-]", self.version, maxsplit=3)
        return int(major), int(minor), int(patch), "".join(qualifier)
