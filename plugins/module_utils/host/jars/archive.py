# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Opens any JAR within the limits, and says what is wrong with it. No JAR is read whole."""

from __future__ import annotations

import errno
import io
import shutil
import zipfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Union

from ...basics.checksums import BLOCK
from ...basics.files import ZIP_ERRORS
from ...basics.limits import JAR_DIRECTORY, JAR_MANIFESTS, JAR_SIZE, Limit
from ...basics.text_files import plain

Jar = Union[Path, bytes]  # a file, or the content of a small one
HEAD = "META-INF/MANIFEST.MF"
SLICE_MANIFESTS = "META-INF/slice/"
RESOURCES = "META-INF/resources.toml"
DEPENDENCIES = "META-INF/dependencies/"
MANIFESTS = (HEAD, SLICE_MANIFESTS, RESOURCES, DEPENDENCIES)
MADE_AT = (2000, 1, 1, 0, 0, 0)  # the same content gives the same file
NO_ROOM = (errno.ENOSPC, errno.EDQUOT)  # for a copy, which is no fault of the JAR


class UnfitJar(Exception):
    """A file is no JAR that a node could use. ``fault``: the predicate of a sentence about it."""

    def __init__(self, jar: Jar, fault: str):
        super().__init__(f"{jar if isinstance(jar, Path) else 'The JAR'} {fault}.")
        self.fault = fault


class _JarFile(io.BufferedReader):
    """zipfile reads the list of an archive's files in one piece, however long it is."""

    def read(self, size: int | None = -1) -> bytes:
        if size and size > JAR_DIRECTORY.most:
            raise UnfitJar(Path(self.name), JAR_DIRECTORY.exceeded)
        return super().read(size)


class Archive:
    """An open JAR. ``entries``: by name. The methods raise UnfitJar."""

    def __init__(self, jar: Jar, files: zipfile.ZipFile):
        self._jar = jar
        self._files = files
        self.entries = {entry.filename: entry for entry in files.infolist()}

    def check_size(self, limit: Limit, *prefixes: str) -> None:
        """Refuse the JAR if its files whose names begin so are too large together."""
        entries = (entry for name, entry in self.entries.items() if name.startswith(prefixes))
        if sum(entry.file_size for entry in entries) > limit.most:
            raise UnfitJar(self._jar, limit.exceeded)

    def read(self, name: str, limit: Limit = JAR_MANIFESTS) -> bytes:
        """Return the whole content of a file, which is empty if the JAR does not have it."""
        if name not in self.entries:
            return b""
        if self.entries[name].file_size > limit.most:
            raise UnfitJar(self._jar, f"has a {name} that {limit.exceeded}")
        with self._files.open(name) as entry:
            return entry.read(limit.most + 1)  # the size in the list of files may be false

    def text(self, name: str, limit: Limit = JAR_MANIFESTS) -> str:
        """As ``read``, for a text."""
        try:
            text = plain(self.read(name, limit).decode("utf-8"))
        except UnicodeDecodeError:
            raise UnfitJar(self._jar, f"has a {name} that is no text in UTF-8") from None
        return text.replace("\n ", "") if name == HEAD else text  # folded at 72 bytes

    def verify(self) -> None:
        """Unpack every file, and compare its checksum."""
        if name := self._files.testzip():
            raise UnfitJar(self._jar, f"is damaged: {name} cannot be unpacked")

    def copy_to(self, target: Path, changed: str, old: str, new: str) -> None:
        """Write the same JAR, with ``new`` instead of ``old`` in its file ``changed``."""
        with zipfile.ZipFile(target, "w") as copy:
            for name in self.entries:
                entry = zipfile.ZipInfo(name, MADE_AT)
                if name == changed:
                    copy.writestr(entry, self.text(name).replace(old, new))
                    continue
                entry.file_size = self.entries[name].file_size
                with self._files.open(name) as source, copy.open(entry, "w") as sink:
                    shutil.copyfileobj(source, sink, BLOCK)


@contextmanager
def opened(jar: Jar) -> Iterator[Archive]:
    """Open a JAR. Raises UnfitJar, also for damage that the block runs into."""
    try:
        file = io.BytesIO(jar) if isinstance(jar, bytes) else _JarFile(jar.open("rb", buffering=0))
    except OSError as error:
        raise UnfitJar(jar, f"cannot be read ({error.strerror})") from error
    with file:
        try:
            if file.seek(0, io.SEEK_END) > JAR_SIZE.most:
                raise UnfitJar(jar, JAR_SIZE.exceeded)
            files = zipfile.ZipFile(file)
        except ZIP_ERRORS as error:
            raise UnfitJar(jar, "is not a complete JAR") from error
        archive = Archive(jar, files)
        # Python would unpack the other methods without a bound.
        methods = {entry.compress_type for entry in archive.entries.values()}
        if methods - {zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED}:
            raise UnfitJar(jar, "is compressed with a method that Java cannot read")
        archive.check_size(JAR_SIZE, "")
        archive.check_size(JAR_MANIFESTS, *MANIFESTS)
        try:
            yield archive
        except ZIP_ERRORS as error:
            if isinstance(error, OSError) and error.errno in NO_ROOM:
                raise
            raise UnfitJar(jar, f"is damaged ({str(error) or 'it ends too early'})") from error


def verify(jar: Path) -> None:
    """Raise UnfitJar unless the JAR is within the limits, and all of it can be unpacked."""
    with opened(jar) as archive:
        archive.verify()
