# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What may a node, a host and an artifact be called?

Names become paths, arguments and lines of files. These patterns are for ``fullmatch``: ``$`` would
let a newline through.
"""

from __future__ import annotations

import re

NODE_ID = re.compile(r"[A-Za-z0-9][A-Za-z0-9._-]*")
ARTIFACT = re.compile(
    r"[a-z][a-z0-9_-]*(\.[a-z][a-z0-9_-]*)+:[a-z0-9]+(-[a-z0-9]+)*:"
    # 1.2.3-rc_1 or 1.2.3.Final. A version with a fifth part is refused, as in 1.0.0-rc.1.
    r"[0-9]+\.[0-9]+\.[0-9]+([.-][A-Za-z0-9][A-Za-z0-9_-]*)?"
)
HOST = re.compile(r"[\w.:\[\]-]+")  # a name, or an address of either kind
LONGEST = 200


def is_node_id(text: str) -> bool:
    return len(text) <= LONGEST and NODE_ID.fullmatch(text) is not None


def is_host(text: str) -> bool:
    return HOST.fullmatch(text) is not None


def is_artifact(text: str) -> bool:
    """Is it ``group:artifact:version``, as slices and blueprints are called?"""
    return len(text) <= LONGEST and ARTIFACT.fullmatch(text) is not None


def base(artifact: str) -> str:
    """``group:artifact`` of ``group:artifact:version``."""
    return artifact.rsplit(":", 1)[0]


def version_of(artifact: str) -> list[int]:
    """The numbers of its version, by which versions are ordered."""
    return [int(part) for part in re.findall(r"\d+", artifact.rpartition(":")[2])]
