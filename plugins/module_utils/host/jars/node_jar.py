# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which release a JAR is (docs/product.md 1). For the controller and for hosts."""

from __future__ import annotations

import mmap
import os
import re
import struct
import zlib
from collections.abc import Mapping
from glob import escape, glob
from typing import Any

from ...basics.errors import Data, with_code
from ...basics.files import ZIP_ERRORS
from ...basics.release import ALPHA, APRIL_CANDIDATE, Release, of_version, refusal
from ..system.unit import named_in
from .archive import HEAD

POM = "META-INF/maven/org.pragmatica-lite.aether/node/pom.properties"
MAIN_CLASS = "org.pragmatica.aether.Main"
LARGEST = 65536  # bytes that are read of each
ENTRY = re.compile(r"^([\w-]+)[:=] *(\S+)", re.M)
# What stands before the name of a file in a ZIP archive. Read are its mark, whether it is
# compressed, its size, and the lengths of the name and of what follows that.
HEADER, MARK = struct.Struct("<4s4xH8xI4xHH"), b"PK\x03\x04"


def of_jar(path: str) -> Release | None:
    """None if the file is missing, is no node of Aether, or shows no version."""
    manifest, pom = _manifest_and_pom(path)
    if not pom and manifest.get("Main-Class") != MAIN_CLASS:
        return None
    published = of_version(manifest.get("Implementation-Version", ""))
    # Only the manifest tells the April candidate from the release that got its version later.
    if not published and pom.get("version") == "1.0.0-rc1":
        return APRIL_CANDIDATE
    return published or of_version(pom.get("version", ""))


def lacks_main_class(path: str) -> bool:
    """Whether it is the node's library for Maven, which ``java -jar`` cannot start."""
    manifest, pom = _manifest_and_pom(path)
    return bool(pom) and "main-class" not in map(str.lower, manifest)


def installed(install_dir: str) -> dict[str, Data]:
    """The releases on a host that show a version, as plain data, by the name of their folder."""
    folders = [*glob(escape(install_dir) + "/releases/*"), install_dir + "/current"]
    found = {os.path.basename(f): of_jar(f + "/aether-node.jar") for f in folders}
    return {name: release._asdict() for name, release in found.items() if release}


def releases_of_unit(unit: str) -> dict[str, Data]:
    """As ``installed``, but only the release with which the unit of a node starts."""
    install_dir = named_in(unit).get("install_dir")
    release = install_dir and of_jar(f"{install_dir}/current/aether-node.jar")
    return {"current": release._asdict()} if release else {}


def is_april(release: Mapping[str, Any] | None) -> bool:
    """Tell whether these are the fields of an April build."""
    return (release or {}).get("generation") == ALPHA


def april_refusal(subject: str, release: Mapping[str, Any] | None) -> str:
    """Refuse an April build by name, as ``refusal`` does. Empty for any other release."""
    if not (release and is_april(release)):
        return ""
    return with_code(refusal(subject, Release(**release)), "release")


def _manifest_and_pom(path: str) -> tuple[dict[str, str], dict[str, str]]:
    """Both are empty if the file is missing or damaged."""
    try:
        with open(path, "rb") as file, mmap.mmap(file.fileno(), 0, access=mmap.ACCESS_READ) as jar:
            return _entries(jar, HEAD), _entries(jar, POM)
    except ZIP_ERRORS:
        return {}, {}


def _entries(jar: mmap.mmap, name: str) -> dict[str, str]:
    """Those of a manifest or a file of properties. The first one of a name counts."""
    text = _content(jar, name.encode()).decode("utf-8", "replace")
    return dict(reversed(ENTRY.findall(text)))


def _content(jar: mmap.mmap, name: bytes) -> bytes:
    """The beginning of a file in the archive. Empty without one.

    zipfile would first read a list of more than 20,000 files, which takes ten times as long. A
    change of members asks several times.
    """
    at = jar.find(name, HEADER.size)
    while at >= 0:
        mark, is_compressed, size, length, extra = HEADER.unpack_from(jar, at - HEADER.size)
        if mark == MARK and length == len(name):
            data = jar[at + length + extra : at + length + extra + LARGEST]
            if is_compressed:
                return zlib.decompressobj(-zlib.MAX_WBITS).decompress(data, LARGEST)
            return data[:size]
        at = jar.find(name, at + 1)
    return b""
