# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The section [backup] of a node, as Aether reads it (docs/product.md 3)."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from pathlib import PurePosixPath

# What may stand before the path of a git remote: scheme, user, host and port.
REMOTE = re.compile(r"(?:\w[\w+]*://)?(?:[^/]*@)?([^/:]*)(?::\d+(?=/))?[:/]?(.*)", re.S)


@dataclass(frozen=True)
class OwnBackup:
    """A backup that is enabled. Aether takes a relative path from the node's data folder."""

    path: str
    remote: str = ""
    restore: str = ""

    def folder(self, data_dir: str) -> str:
        return posixpath.normpath(posixpath.join(data_dir, self.path))

    def problems(self, data_dir: str) -> Iterator[str]:
        """Say why a node would not start, or would back up nothing."""
        if not self.path:
            yield (
                "aether_config: [backup] has no path, so Aether would back up nothing. Set"
                f" backup.path, for example to {data_dir}/backup."
            )
        folders = {"path": self.folder(data_dir)}
        if self.remote.startswith(("/", "file:///")):
            folders["remote"] = posixpath.normpath(self.remote.removeprefix("file://"))
        for name, folder in folders.items():
            if not PurePosixPath(folder).is_relative_to(data_dir):
                yield (
                    f"aether_config: the {name} of [backup] is {folder}, which the node's service"
                    f" cannot write. Use a folder in {data_dir}, or mount your disk there."
                )
        if self.restore not in ("", "auto", "fresh"):
            yield "aether_config: backup.restore is wrong. Use auto or fresh."


def enabled_backup(section: object, environment: Mapping[str, object]) -> OwnBackup | None:
    """Return None if the node makes no backup. Its variables win over the section."""
    configured = section if isinstance(section, Mapping) else {}

    def setting(name: str) -> str:
        given = str(environment.get(f"AETHER_BACKUP_{name.upper()}") or "").strip()
        return given or str(configured.get(name) or "").strip()

    if setting("enabled").lower() != "true":
        return None
    return OwnBackup(setting("path"), setting("remote"), setting("restore"))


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
