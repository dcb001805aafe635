# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keeps the JARs of two nodes on one host apart.

Collection 0.7.0 linked the repository of a second node to ``~/.m2/repository``. Both nodes have the
same user, whose home is the data folder of the first. Such a link is replaced by a copy before
anything is written to, or deleted from, either repository.
"""

from __future__ import annotations

import fcntl
import os
import re
import shutil
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path

from ...basics.files import sync
from ..system.file_access import as_user, write_whole
from ..system.machine import read_text
from ..system.unit import UNIT, is_own, named_in

IN_HOME = "/.m2/repository"
OPTION = re.compile(r"""-Dmaven\.repo\.local=([^\s"']+)""")


@dataclass(frozen=True)
class Repository:
    """The folder ``path``, in which the node of ``service`` looks for JARs."""

    service: str
    path: str
    data_dir: str
    user: str
    group: str

    def is_at(self, folder: str) -> bool:
        return os.path.realpath(self.path) == os.path.realpath(folder)

    @property
    def is_linked_to_home(self) -> bool:
        """Whether it is the collection's link to a home other than the node's data folder."""
        if self.path != f"{self.data_dir}/repository" or not os.path.islink(self.path):
            return False
        target = os.path.join(self.data_dir, os.readlink(self.path))
        home = target.removesuffix(IN_HOME)
        return home != target and os.path.realpath(home) != os.path.realpath(self.data_dir)

    def replace_link(self) -> None:
        """Put a copy of the linked folder in the place of the link. Raises OSError."""
        copy = f"{self.path}.new"
        with _locked(self.data_dir):
            if not os.path.islink(self.path):  # the other cluster's play or keeper was quicker
                return
            shutil.rmtree(copy, ignore_errors=True)
            try:
                self._copy_to(copy)
            except OSError as error:
                shutil.rmtree(copy, ignore_errors=True)
                raise OSError(
                    f"The service {self.service} shares its JARs with another node, and they cannot"
                    f" be copied to {self.path}: {error.strerror or error}"
                ) from error
            os.unlink(self.path)
            os.rename(copy, self.path)
            sync(self.data_dir)

    def resume(self) -> None:
        """Finish a ``replace_link`` that was interrupted between its last two steps."""
        if not os.path.lexists(self.path):
            with suppress(FileNotFoundError), _locked(self.data_dir):
                os.rename(f"{self.path}.new", self.path)

    def _copy_to(self, copy: str) -> None:
        """Copy what the node can read, as its user. Keep the times, which tell the last use."""
        os.mkdir(copy)
        handle = os.open(copy, os.O_RDONLY | os.O_DIRECTORY | os.O_NOFOLLOW)
        try:
            os.fchmod(handle, 0o750)
            shutil.chown(f"/proc/self/fd/{handle}", self.user, self.group)
        except LookupError as error:
            raise OSError(str(error)) from error
        finally:
            os.close(handle)
        with as_user(self.user):
            for folder, _folders, names in os.walk(self.path, followlinks=True):
                new_folder = Path(copy, os.path.relpath(folder, self.path))
                if not new_folder.exists():
                    new_folder.mkdir()
                    new_folder.chmod(0o755)  # the keeper reads it, as another user
                for name in names:
                    _copy_file(Path(folder, name), new_folder / name)


def repositories() -> list[Repository]:
    """List the repositories of all nodes that the collection has installed on this host."""
    found = []
    for path in sorted(Path(UNIT).parent.glob("*.service")):
        unit = read_text(str(path))
        named = named_in(unit)
        is_node = is_own(str(path)) and "/aether-node.jar" in unit
        if not is_node or not {"data_dir", "user"} <= named.keys():
            continue
        data_dir = named["data_dir"]
        user = named["user"]
        in_home = os.path.expanduser(f"~{user}{IN_HOME}")
        folder = [in_home, *OPTION.findall(unit)][-1]
        folder = os.path.normpath(os.path.join(data_dir, folder))
        found.append(Repository(path.stem, folder, data_dir, user, named.get("group", user)))
    return found


def is_shared(folder: str) -> bool:
    """Whether several nodes read this folder."""
    return sum(repository.is_at(folder) for repository in repositories()) > 1


def links_to(folder: str) -> list[Repository]:
    """List the other repositories that the collection has linked to this one."""
    return [
        repository
        for repository in repositories()
        if repository.path != os.path.normpath(folder)
        if repository.is_linked_to_home and repository.is_at(folder)
    ]


def separate(folder: str) -> None:
    """Replace the collection's links between this repository and others. Raises OSError.

    A link that leads nowhere becomes an empty folder.
    """
    for repository in links_to(folder):
        repository.replace_link()
    for repository in repositories():
        if repository.path != os.path.normpath(folder):
            continue
        repository.resume()
        if repository.is_linked_to_home and (is_shared(folder) or not os.path.exists(folder)):
            repository.replace_link()


def _copy_file(source: Path, target: Path) -> None:
    with suppress(PermissionError, FileNotFoundError):
        if source.is_file():
            with source.open("rb") as file:
                write_whole(file, target, 0o644)
            shutil.copystat(source, target)


@contextmanager
def _locked(folder: str) -> Iterator[None]:
    """The two clusters have different locks, so their plays may run at the same time."""
    handle = os.open(folder, os.O_RDONLY | os.O_DIRECTORY)
    try:
        fcntl.flock(handle, fcntl.LOCK_EX)
        yield
    finally:
        os.close(handle)
