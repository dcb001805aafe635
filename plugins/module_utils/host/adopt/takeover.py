# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Prepares a host for the step that takes its node over. The node runs on as it is."""

from __future__ import annotations

import filecmp
import json
import os
import pwd
import shutil
from io import BytesIO
from itertools import count
from pathlib import Path
from typing import BinaryIO

from ...basics.files import replacing
from ..installed.ownership import change_owner, files_of_node
from ..installed.running import ENVIRONMENT_FILES
from ..notes.notes import COPIES, OLDER, RECORD
from ..system.file_access import as_ids
from ..system.machine import free_mb
from ..system.systemd import arguments, environment_lines
from ..system.unit import UNIT
from .foreign_node import ForeignNode, jars_in

SPARE_MB = 100  # for what a step writes
# For a node without a unit. A step that fails starts the node with it.
AS_IT_RAN = """\
[Unit]
Description=Aether node, as it ran without systemd

[Service]
User={user}
Group={group}
WorkingDirectory={folder}
EnvironmentFile={file}
ExecStart={command}

[Install]
WantedBy=multi-user.target
"""


class NoRoom(Exception):
    """Its text is a sentence."""


class Takeover:
    """``changed``: the paths that were written, or would be in check mode."""

    def __init__(self, node: ForeignNode):
        self.node, self.given, self.facts = node, node.given, node.facts()
        self.is_real, self.copies = not node.module.check_mode, COPIES % node.service
        self.changed: list[str] = []

    def prepare(self) -> list[str]:
        """Returns ``changed``. Raises NoRoom, OSError or ValueError."""
        if self.is_real:
            os.makedirs(self.copies, mode=0o700, exist_ok=True)
        if not os.path.exists(RECORD % self.node.service):
            older = {"paths": files_of_node(self.given["data_dir"])}
            self.write(f"{self.copies}/{OLDER}", json.dumps(older), 0o600)
        for path in self.replaced_files():
            self.keep_copy(path)
        self.copy_release()
        self.copy_slices()
        if not self.node.unit_path:
            self.write_unit()
        self.write(RECORD % self.node.service, json.dumps(self.facts), 0o600)
        return self.changed

    def replaced_files(self) -> list[str]:
        """What the step replaces, removes, or leaves unused."""
        node, folder, programs = self.node, self.given["config_dir"], self.given["install_dir"]
        paths = [UNIT % node.service, node.unit_path, *node.unit.leaving, node.config]
        paths += node.unit.environment_files()
        paths += ["%s/%s" % (folder, name) for name in ("aether.toml", *ENVIRONMENT_FILES)]
        return [*filter(os.path.isfile, dict.fromkeys([*paths, programs + "/booting.py"]))]

    def keep_copy(self, path: str) -> None:
        """An earlier copy with other content stays, and this one gets a number."""
        for number in count():
            copy = self.copies + path + (".%d" % number if number else "")
            if not os.path.exists(copy):
                break
            if filecmp.cmp(path, copy, shallow=False):
                return
        self.changed.append(copy)
        if self.is_real:
            with open(path, "rb") as source:
                _store(source, copy, 0o600)
            found = os.stat(path)
            os.chown(copy, found.st_uid, found.st_gid)
            shutil.copystat(path, copy)

    def copy_release(self) -> None:
        digest, jar = self.facts["sha256"], self.node.open_jar
        path = "%s/releases/%s/aether-node.jar" % (self.given["install_dir"], digest[:12])
        if self.node.module.sha256(path) != digest:
            _need_room(path, os.path.getsize(jar), "the JAR of the node")
            self.changed.append(path)
            if self.is_real:
                with open(jar, "rb") as source:
                    _store(source, path, 0o644)

    def copy_slices(self) -> None:
        """Every JAR: slices need libraries, and a rollback needs former versions.

        Both folders belong to users, so they are read and written as these users.
        """
        former, folder = Path(self.facts["repository"]), Path(self.given["data_dir"], "repository")
        reader = self.node.process.owner
        with as_ids(*reader):
            jars = {
                jar: folder / jar.relative_to(former) for jar in map(Path, jars_in(str(former)))
            }
        late = {jar: new for jar, new in jars.items() if not _is_same(jar, new)}
        _need_room(str(folder), sum(map(os.path.getsize, late)), "the JARs in %s" % former)
        self.changed += [str(folder)] if late else []
        if not self.is_real:
            return
        account = pwd.getpwnam(self.given["user"])
        if not folder.is_symlink():
            folder.mkdir(mode=0o750, exist_ok=True)
            # The former user may have had this folder as its repository.
            change_owner([str(folder)], folder.stat().st_uid, account.pw_uid, account.pw_gid)
        for jar, new in late.items():
            with as_ids(*reader):
                source = jar.open("rb")
            with source, as_ids(account.pw_uid, account.pw_gid):
                _store(source, str(new), 0o644)

    def write_unit(self) -> None:
        node, environment = self.node, self.copies + "/environment"
        self.write(environment, environment_lines(self.facts["environment"]), 0o600)
        command = arguments(["/usr/bin/env", self.facts["java"], *node.process.command[1:]])
        text = AS_IT_RAN.format(**self.facts, file=environment, command=command.strip())
        self.write(UNIT % node.service, text, 0o600)  # the command may have secrets

    def write(self, path: str, text: str, mode: int) -> None:
        if not os.path.isfile(path) or Path(path).read_text(encoding="utf-8") != text:
            self.changed.append(path)
            if self.is_real:
                _store(BytesIO(text.encode("utf-8")), path, mode)


def _is_same(one: Path, other: Path) -> bool:
    return other.is_file() and filecmp.cmp(one, other, shallow=False)


def _need_room(path: str, size: int, what: str) -> None:
    needed = (size >> 20) + SPARE_MB
    if size and free_mb(path) < needed:
        raise NoRoom("The disk of %s needs %d free MB for %s. Free space." % (path, needed, what))


def _store(source: BinaryIO, path: str, mode: int) -> None:
    os.makedirs(os.path.dirname(path), exist_ok=True)
    with replacing(path, mode) as file:
        shutil.copyfileobj(source, file)
