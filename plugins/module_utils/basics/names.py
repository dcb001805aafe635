# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What may a node, a host and an artifact be called?

Names become paths, arguments and lines of files. These patterns are for ``fullmatch``: ``$`` would
let a newline through.
"""

from __future__ import annotations

import re

from .limits import NAME_LENGTH

NODE_ID = re.compile(r"[A-Za-z0-9][A-Za-z0-9._-]*")
ARTIFACT = re.compile(
    r"[a-z][a-z0-9_-]*(\.[a-z][a-z0-9_-]*)+:[a-z0-9]+(-[a-z0-9]+)*:"
    # 1.2.3-rc_1 or 1.2.3.Final. A version with a fifth part is refused, as in 1.0.0-rc.1.
    r"[0-9]+\.[0-9]+\.[0-9]+([.-][A-Za-z0-9][A-Za-z0-9_-]*)?"
)
HOST = re.compile(r"[\w.:\[\]-]+")  # a name, or an address of either kind
LONGEST = NAME_LENGTH.most
# Words in a version.
BEFORE_RELEASE = {"alpha": 0, "beta": 1, "milestone": 2, "m": 2, "rc": 3, "cr": 3, "snapshot": 4}
SAME_AS_RELEASE = ("final", "ga", "release")
LOOPBACK = re.compile(r"(ip6-)?localhost(\..*)?|127\..*|0\.0\.0\.0", re.I)


def is_node_id(text: str) -> bool:
    return len(text) <= LONGEST and NODE_ID.fullmatch(text) is not None


def is_host(text: str) -> bool:
    return HOST.fullmatch(text) is not None


def is_artifact(text: str) -> bool:
    """Is it ``group:artifact:version``, as slices and blueprints are called?"""
    return len(text) <= LONGEST and ARTIFACT.fullmatch(text) is not None


def as_node_writes(artifact: str) -> str:
    """With its version as a node shows it and looks for it: 01.2.3.Final is 1.2.3-Final."""
    if not is_artifact(artifact):
        return artifact
    major, minor, patch, *qualifier = re.split("[.-]", artifact.rpartition(":")[2], maxsplit=3)
    numbers = "%d.%d.%d" % (int(major), int(minor), int(patch))
    return "%s:%s" % (base(artifact), "-".join([numbers, *qualifier]))


def base(artifact: str) -> str:
    """``group:artifact`` of ``group:artifact:version``."""
    return artifact.rsplit(":", 1)[0]


def version_of(artifact: str) -> list[tuple[int, int, str]]:
    """What orders versions as Maven does: 1.0.0-alpha, 1.0.0-rc2, 1.0.0-rc10, 1.0.0, 1.0.0-1.

    ``artifact``: ``group:artifact:version``, or a version alone.
    """
    parts = re.findall(r"[0-9]{1,18}|[a-z]+", artifact.rpartition(":")[2].lower())
    return [_rank(part) for part in [*parts, ""] if part not in SAME_AS_RELEASE]


def _rank(part: str) -> tuple[int, int, str]:
    """Words of a version before its release, then the end of a version, other words, numbers."""
    if part in BEFORE_RELEASE:
        return -1, BEFORE_RELEASE[part], ""
    return (1, int(part), "") if part.isdigit() else (0, 0, part)
