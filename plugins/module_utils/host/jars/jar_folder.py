# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The folder on a host in which its node looks for the JARs of slices: a Maven repository.

All that is in the folder belongs to the node's user, and is read and written as that user.
"""

from __future__ import annotations

import os
import pwd
import re
import shutil
import time
from collections.abc import Iterable, Mapping
from contextlib import suppress
from dataclasses import dataclass
from itertools import islice
from pathlib import Path
from typing import TypedDict

from ...basics.checksums import checksum_of
from ..system.file_access import as_user, hand_over, write_whole
from ..system.machine import read_text
from ..system.unit import UNIT, is_own, named_in
from .archive import DEPENDENCIES, UnfitJar, opened

COPIED = ".copied"  # beside a JAR that the collection has copied; its time is that of the last use
SPARE = 3600  # seconds; what was copied within them may be released next
BATCH = 200 * 2**20  # bytes in the host's temporary folder, for one visit
SURVEY_JARS, SURVEY_BYTES = 100, 50 * 2**20
OPTION = re.compile(r"""-Dmaven\.repo\.local=([^\s"']+)""")


class JarFacts(TypedDict):
    """``dependencies``: the text of that file in the JAR, empty if the JAR is damaged."""

    sha1: str
    size: int
    dependencies: str


def path_of(artifact: str) -> str:
    """Where the JAR of group:artifact:version or group:artifact:version:classifier is."""
    group, *names = artifact.split(":")
    folders = [*group.split("."), *names[:2]]
    return "%s/%s.jar" % ("/".join(folders), "-".join(names))


def facts_of(jar: Path) -> JarFacts:
    """Raises OSError."""
    texts = []
    with suppress(UnfitJar), opened(jar) as archive:
        texts = [archive.text(name) for name in archive.entries if name.startswith(DEPENDENCIES)]
    dependencies = "\n[slices]\n".join(texts)
    return JarFacts(
        sha1=checksum_of(jar, "sha1"), size=jar.stat().st_size, dependencies=dependencies
    )


@dataclass(frozen=True)
class JarFolder:
    """``user``: the node's, empty to stay the same user. ``saved``: the folder of states.

    The methods raise OSError.
    """

    path: str
    user: str
    saved: str

    def inspect_jars(self, artifacts: Iterable[str]) -> dict[str, JarFacts]:
        """Those that the node can read. A new host has none, and no user."""
        found = {}
        if os.path.isdir(self.path):
            with as_user(self._owner):
                for artifact in artifacts:
                    with suppress(OSError):
                        found[artifact] = facts_of(Path(self.path, path_of(artifact)))
        return found

    def survey(self) -> dict[str, JarFacts]:
        """By path, the JARs that the node can read, as far as that is quick. Raises nothing."""
        found, size = {}, 0
        with suppress(OSError), as_user(self._owner):
            for jar in islice(filter(Path.is_file, Path(self.path).rglob("*.jar")), SURVEY_JARS):
                size += jar.stat().st_size
                if size > SURVEY_BYTES:
                    break
                found[str(jar)] = facts_of(jar)
        return found

    def store_jars(self, files: Mapping[str, str], checksums: Mapping[str, str]) -> None:
        """Both are by artifact. Each JAR is there whole, or not at all."""
        umask = os.umask(0o022)  # the keeper reads them, as another user
        try:
            for artifact, file in files.items():
                with open(file, "rb") as source, as_user(self._owner):
                    self._create()
                    jar = Path(self.path, path_of(artifact))
                    jar.parent.mkdir(parents=True, exist_ok=True)
                    write_whole(source, jar, 0o644, checksums[artifact])
                    jar.with_name(COPIED).touch()
        finally:
            os.umask(umask)

    def export_jars(self, files: Mapping[str, str], may_link: bool = False) -> list[str]:
        """``files``: artifact -> a new file. Returns those that have to wait for room."""
        copied = 0
        for number, (artifact, file) in enumerate(files.items()):
            with as_user(self._owner):
                source = (Path(self.path) / path_of(artifact)).open("rb")
            with source:
                size = os.fstat(source.fileno()).st_size
                if copied and copied + size > BATCH:
                    return list(files)[number:]
                hand_over(source, Path(file), may_link)
            if may_link and os.stat(file).st_nlink == 1:
                copied += size
        return []

    def clean_jars(self, needed: Iterable[str], seconds: int = 0) -> None:
        """Remove slices unless they are ``needed``, were within ``seconds``, or are saved.

        Others may have put JARs there, too, and a node may have loaded any library.
        """
        if is_shared(self.path):  # the other node may need any JAR
            return
        states = []  # only root can read them
        for state in Path(self.saved).rglob("state.json"):
            with suppress(FileNotFoundError):  # the keeper has just removed it
                states.append(state.read_text(encoding="utf-8", errors="replace"))
        with as_user(self._owner):
            for artifact in needed:
                with suppress(FileNotFoundError):
                    os.utime(Path(self.path, path_of(artifact)).with_name(COPIED))
            for mark in list(Path(self.path).glob("*/*/**/" + COPIED)):
                *group, name, version = mark.parent.relative_to(self.path).parts
                quoted = '"%s:%s:%s"' % (".".join(group), name, version)
                is_old = time.time() - mark.stat().st_mtime > SPARE + seconds
                is_saved = any(quoted in state for state in states)
                if is_old and not is_saved and any(map(_is_slice, mark.parent.glob("*.jar"))):
                    shutil.rmtree(mark.parent)

    @property
    def _owner(self) -> str:
        """After a change of aether_user, the previous user has the folder until the next start."""
        with suppress(OSError, KeyError):
            number = os.lstat(self.path).st_uid
            if self.user and number != 0:
                return pwd.getpwuid(number).pw_name
        return self.user

    def _create(self) -> None:
        folder = Path(self.path)
        if folder.is_symlink() and not folder.exists():
            raise OSError(
                f"{folder} is a link to {folder.readlink()}, which does not exist."
                " Restore that folder, or remove the link"
            )
        folder.mkdir(exist_ok=True)


def _is_slice(jar: Path) -> bool:
    """Or the JAR of a blueprint."""
    signs = ("META-INF/slice/", "META-INF/blueprint.toml")
    with suppress(UnfitJar), opened(jar) as archive:
        return any(name.startswith(signs) for name in archive.entries)
    return False


def repositories() -> dict[str, str]:
    """Return the folder of each node that the collection has installed here, by its service."""
    folders = {}
    for path in sorted(Path(UNIT).parent.glob("*.service")):
        unit = read_text(str(path))
        named = named_in(unit)
        is_node = is_own(str(path)) and "/aether-node.jar" in unit
        if not is_node or not {"data_dir", "user"} <= named.keys():
            continue
        in_home = os.path.expanduser(f"~{named['user']}/.m2/repository")
        folder = [in_home, *OPTION.findall(unit)][-1]
        folders[path.stem] = os.path.normpath(os.path.join(named["data_dir"], folder))
    return folders


def is_shared(folder: str) -> bool:
    """Whether several nodes read it, through a link or a Java option. Then none may delete."""
    real_paths = [os.path.realpath(path) for path in repositories().values()]
    return real_paths.count(os.path.realpath(folder)) > 1
