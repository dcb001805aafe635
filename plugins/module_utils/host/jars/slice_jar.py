# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds and reads the JARs of slices, and of blueprints with migrations (docs/product.md 9)."""

from __future__ import annotations

import io
import re
import zipfile
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import NamedTuple, Union

from ...basics.names import as_node_writes, is_artifact
from ...basics.text_files import plain, toml
from ...cluster.libraries import Library
from ...cluster.migration_files import by_database
from ...cluster.needs import Handler, Manifest, Resource, Route, sections_of
from ..config.configuration import values

Jar = Union[Path, bytes]  # a file, or the content of one
HEAD = "META-INF/MANIFEST.MF"
BLUEPRINT = "META-INF/blueprint.toml"
RESOURCES = "META-INF/resources.toml"
DEPENDENCIES = "META-INF/dependencies/"
SLICE = re.compile(r"META-INF/slice/[^/]+\.manifest")
MADE_AT = (2000, 1, 1, 0, 0, 0)  # the same content gives the same file
# Bytes: what hosts and members send is not trusted. The largest manifest seen has 2 KB.
LARGEST_TEXT, LARGEST_CONTENT = 2**20, 2**31
BUILD_FOLDERS = ("target/", "*/target/", "*/*/target/", "*/*/*/target/")  # of a Maven project
MOST_IN_A_FOLDER = 500  # JARs that are read to find one with an unusual name
# The method by which the factory of a slice reads a value that is not optional.
REQUIRED = re.compile(rb"\x01\x00[\x00-\x20]require(String|Int|Long|Double|Boolean|StringList)")
# Resources that only the code of the factory names, from the library resource-interceptors.
INTERCEPTOR = re.compile(rb"org/pragmatica/aether/resource/interceptor/(\w+Interceptor)")
# What differs in each build, as a file and as lines of a manifest.
BUILD = re.compile(r"META-INF/(MANIFEST\.MF|maven/.*)")
BUILT_AT = re.compile(r"(?m)^(#|generated\.timestamp=).*$")
REQUEST_TYPES = re.compile(r"(?m)^request\.classes=(.+)$")
# What a slice does by itself.
OWN_WORK = re.compile(
    r"(?m)^(reactive|pg\.notifications|scheduled\.tasks|(stream|topic)\.subscriptions)\.count=[^0]"
)
# Entries that name a section -> the kind of resource. Those of "resource" have it as their type.
KINDS = {
    "resource": "",
    "publish.topic": "Publisher",
    "topic.subscription": "Subscriber",
    "stream.publisher": "StreamPublisher",
    "stream.subscription": "StreamSubscriber",
    "stream.access": "StreamAccess",
}
# The product takes the first version that a pattern such as ^1.0.0 or [1.0.0,2.0.0) allows.
DEPENDENCY = re.compile(r"(?m)^\s*([^:\s]+:[^:\s]+):([^0-9\n]*)([0-9][^,\s\])]*)")


class UnfitJar(Exception):
    """A file is no JAR that a node could use. Its text is the end of a sentence about it."""


class BlueprintJar(NamedTuple):
    """``text``: the blueprint. ``checksums``: the CRC32 of each entry, by its path."""

    path: Path
    text: str
    checksums: Mapping[str, int]

    @property
    def migrations(self) -> dict[str, dict[str, int]]:
        return by_database(self.checksums)


def find_jars(
    artifacts: Collection[str], folders: Sequence[Path]
) -> tuple[dict[str, Path], list[str]]:
    """(artifact -> its JAR, sentences about files that have the name of one and cannot be used).

    A folder may be a Maven repository, or the root of a Maven project.
    """
    named = [path for artifact in artifacts for path in files_of(artifact, folders)]
    paths = named + [p for f in folders for p in sorted(f.glob("*.jar"))[:MOST_IN_A_FOLDER]]
    found: dict[str, Path] = {}
    problems = []
    for path in filter(Path.is_file, dict.fromkeys(paths)):
        try:
            artifact = read_slice(path).artifact
            problem = "is the slice %s" % artifact
        except UnfitJar as error:
            artifact, problem = "", str(error)
        if artifact in artifacts:
            found.setdefault(artifact, path)
        elif path in named:
            problems.append("%s %s." % (path, problem))
    return found, problems if len(found) < len(artifacts) else []


def files_of(artifact: str, folders: Sequence[Path]) -> list[Path]:
    """The files that have the name of its JAR, however they write its version."""
    group, name, _version = artifact.split(":")
    places = ("%s/%s/*/" % (group.replace(".", "/"), name), "", *BUILD_FOLDERS)
    patterns = [place + name + "-*.jar" for place in places]
    paths = [p for pattern in patterns for folder in folders for p in sorted(folder.glob(pattern))]
    versions = {path: path.stem.removeprefix(name + "-") for path in paths}
    return [
        p for p, v in versions.items() if as_node_writes(":".join([group, name, v])) == artifact
    ]


def read_slice(jar: Jar) -> Manifest:
    """Raises UnfitJar."""
    with _opened(jar) as archive:
        about = dict(re.findall(r"(?m)^(Slice-\w+): (\S+)$", _text(archive, HEAD)))
        if "Slice-Artifact" not in about:
            raise UnfitJar("is no slice: its manifest has no Slice-Artifact")
        factory = about.get("Slice-Class", "")
        texts = [_text(archive, name) for name in filter(SLICE.fullmatch, archive.namelist())]
        # 1.0.0-alpha has the factory only among the classes of the slice.
        named = re.compile(
            r"(?m)^(slice\.factory=|impl\.classes=(.*,)?)%s(,|$)" % re.escape(factory)
        )
        text = next(filter(named.search, texts), "")
        code_file = factory.replace(".", "/") + ".class"
        code = archive.read(code_file) if code_file in archive.namelist() else b""
        routes = [
            Route(e["method"], e["path"], e.get("security", "public"))
            for e in _entries(text, "route")
        ]
        calls, libraries = read_dependencies(_text(archive, DEPENDENCIES + factory))
        return Manifest(
            as_node_writes(about["Slice-Artifact"]),
            tuple(_resources(text, code)),
            tuple(routes),
            calls,
            # Without a manifest of its own, any of them may be the one that a node reads.
            not any(map(OWN_WORK.search, [text] if text else texts)),
            bool(REQUIRED.search(code)),
            libraries,
            _sections(_text(archive, RESOURCES)),
            subscriptions=_handlers(text, "topic.subscription", "subscription"),
            consumers=_handlers(text, "stream.subscription", "stream"),
            scheduled_tasks=_handlers(text, "scheduled.task", "scheduled"),
            request_types=sum(len(line.split(",")) for line in REQUEST_TYPES.findall(text)),
        )


def _handlers(manifest: str, kind: str, category: str) -> tuple[Handler, ...]:
    """The handlers that April's builds list as ``kind``, and 1.0.0-rc4 under ``category``."""
    entries = _entries(manifest, kind)
    entries += [e for e in _entries(manifest, "reactive") if e.get("category") == category]
    return tuple(sorted(Handler(e.get("config", ""), e.get("method", "")) for e in entries))


def _resources(manifest: str, code: bytes) -> Iterator[Resource]:
    for name, kind in KINDS.items():
        for entry in _entries(manifest, name):
            if "config" in entry:
                yield Resource(kind or entry["type"], entry["config"])
    for entry in _entries(manifest, "reactive"):  # from 1.0.0-rc4 on
        if entry.get("category") == "subscription" and "config" in entry:
            yield Resource("Subscriber", entry["config"])
    for interceptor in sorted(set(INTERCEPTOR.findall(code))):
        yield Resource(interceptor.decode(), "")


def _sections(text: str) -> frozenset[str]:
    """None of a file that is no TOML: the node ignores it."""
    try:
        return sections_of(dict(values(toml.loads(text) if toml else {})))
    except (ValueError, RecursionError):
        return frozenset()


def read_blueprint(path: Path) -> BlueprintJar:
    """Raises UnfitJar."""
    with _opened(path) as archive:
        text = _text(archive, BLUEPRINT)
        if not text:
            raise UnfitJar("is no JAR of a blueprint: it has no %s" % BLUEPRINT)
        return BlueprintJar(path, text, {entry.filename: entry.CRC for entry in archive.infolist()})


def with_entry(jar: Jar, name: str, old: str, new: str) -> bytes:
    """The same JAR with another text in one of its entries. Raises UnfitJar."""
    made = io.BytesIO()
    with _opened(jar) as archive, zipfile.ZipFile(made, "w") as other:
        if sum(entry.file_size for entry in archive.infolist()) > LARGEST_CONTENT:
            raise UnfitJar("unpacks to too much")
        for entry in archive.namelist():
            data = archive.read(entry)
            if entry == name:
                data = _text(archive, name).replace(old, new).encode()
            other.writestr(zipfile.ZipInfo(entry, MADE_AT), data)
    return made.getvalue()


def is_same_code(one: Jar, other: Jar) -> bool:
    """Whether two JARs differ in nothing but when and where they were built."""
    return _code(one) == _code(other)


def _code(jar: Jar) -> dict[str, object]:
    with _opened(jar) as archive:
        found: dict[str, object] = {}
        for name in archive.namelist():
            if SLICE.fullmatch(name):
                found[name] = BUILT_AT.sub("", _text(archive, name))
            elif not BUILD.fullmatch(name):
                found[name] = archive.getinfo(name).CRC
        return found


@contextmanager
def _opened(jar: Jar) -> Iterator[zipfile.ZipFile]:
    try:
        with zipfile.ZipFile(io.BytesIO(jar) if isinstance(jar, bytes) else jar) as archive:
            yield archive
    except OSError as error:
        raise UnfitJar("cannot be read (%s)" % error.strerror) from error
    except (ValueError, RuntimeError, zipfile.BadZipFile) as error:
        raise UnfitJar("is not a complete JAR") from error


def _text(archive: zipfile.ZipFile, name: str) -> str:
    """The text of an entry, empty if the JAR does not have it."""
    if name not in archive.namelist():
        return ""
    with archive.open(name) as entry:
        text = plain(entry.read(LARGEST_TEXT).decode("utf-8"))
    return text.replace("\n ", "") if name == HEAD else text  # folded at 72 bytes


def read_dependencies(text: str) -> tuple[tuple[str, ...], tuple[Library, ...]]:
    """(called slices, libraries) of a file of dependencies. A node finds no other names."""
    calls, libraries = list[str](), list[Library]()
    # The lines above the first section name slices, too.
    parts = re.split(r"(?m)^\[(.+)\]\s*$", "[slices]\n" + text)
    for section, lines in zip(parts[1::2], parts[2::2]):
        found = [
            Library(n, v, sign, section == "infra") for n, sign, v in DEPENDENCY.findall(lines)
        ]
        found = [entry for entry in found if is_artifact(entry.artifact)]
        if section == "slices":
            calls += [entry.artifact for entry in found]
        else:
            libraries += found
    return tuple(calls), tuple(libraries)


def _entries(text: str, kind: str) -> list[dict[str, str]]:
    """The values of ``kind.0.NAME``, ``kind.1.NAME`` and so on, in a file of Java properties."""
    found: dict[str, dict[str, str]] = {}
    line = r"(?m)^%s\.(\d+)\.(\w+)=(.*)$" % re.escape(kind)
    for number, name, value in re.findall(line, text):
        found.setdefault(number, {})[name] = re.sub(r"\\(.)", r"\1", value)
    return list(found.values())
