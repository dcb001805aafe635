# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Where a node keeps the product's own backup (docs/product.md 3)."""

from __future__ import annotations

import posixpath
import re

from ..data.own_backup import OwnBackup

# What may stand before the path of a git remote: scheme, user, host and port.
REMOTE = re.compile(r"(?:\w[\w+]*://)?(?:[^/]*@)?([^/:]*)(?::\d+(?=/))?[:/]?(.*)", re.S)


def repositories(backup: OwnBackup | None, address: str) -> frozenset[str]:
    """Name the repositories of a node, so that two spellings of one are equal."""
    if backup is None:
        return frozenset()
    found = set()
    if backup.path.startswith("/"):  # any other is in the node's own folder
        found.add(f"path {address}:{posixpath.normpath(backup.path)}")
    remote = REMOTE.fullmatch(backup.remote)
    if remote and remote[0]:
        path = remote[2].strip("/").removesuffix(".git")
        found.add(f"remote {remote[1].lower()}/{path}")
    return frozenset(found)
