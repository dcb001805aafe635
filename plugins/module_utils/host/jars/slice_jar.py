# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the JARs of slices, and of blueprints with migrations (docs/product.md 9)."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import NamedTuple

from ...basics.limits import BLUEPRINT_SIZE, JAR_MIGRATIONS
from ...basics.names import as_node_writes, is_artifact
from ...basics.text_files import toml
from ...cluster.applications.libraries import Library
from ...cluster.applications.migration_files import by_database
from ...cluster.applications.needs import Handler, Manifest, Resource, Route, sections_of
from ..config.configuration import values
from .archive import DEPENDENCIES, HEAD, RESOURCES, Jar, UnfitJar, opened

BLUEPRINT = "META-INF/blueprint.toml"
SLICE = re.compile(r"META-INF/slice/[^/]+\.manifest")
ENVELOPE = re.compile(r"(?mi)^Envelope-Version: (.*)$")
# Resources that only the code of the factory names, from the library resource-interceptors.
INTERCEPTOR = re.compile(rb"org/pragmatica/aether/resource/interceptor/(\w+Interceptor)")
# What differs in each build, as a file and as lines of a manifest.
BUILD = re.compile(r"META-INF/(MANIFEST\.MF|maven/.*)")
BUILT_AT = re.compile(r"(?m)^(#|generated\.timestamp=).*$")
# What a slice does by itself.
OWN_WORK = re.compile(r"(?m)^reactive\.count=[^0]")
# Entries that name a section -> the kind of resource. Those of "resource" have it as their type.
KINDS = {
    "resource": "",
    "publish.topic": "Publisher",
    "stream.publisher": "StreamPublisher",
    "stream.access": "StreamAccess",
}
# The product takes the first version that a pattern such as ^1.0.0 or [1.0.0,2.0.0) allows.
DEPENDENCY = re.compile(r"(?m)^[ \t]*([^:\s]+:[^:\s]+):([^0-9\n]*)([0-9][^,\s\])]*)")


class NoSlice(UnfitJar):
    """A JAR is sound, but has no slice."""


class BlueprintJar(NamedTuple):
    """``text``: the blueprint. ``checksums``: the CRC32 of each entry, by its path.

    ``size``: bytes when it is unpacked.
    """

    path: Path
    text: str
    checksums: Mapping[str, int]
    size: int

    @property
    def migrations(self) -> dict[str, dict[str, int]]:
        return by_database(self.checksums)


def read_slice(jar: Jar) -> Manifest:
    """Raises UnfitJar."""
    with opened(jar) as archive:
        head = archive.text(HEAD)
        about = dict(re.findall(r"(?m)^(Slice-\w+): (\S+)$", head))
        envelope = ENVELOPE.search(head)
        if "Slice-Artifact" not in about:
            raise NoSlice(jar, "is no slice: its manifest has no Slice-Artifact")
        factory = about.get("Slice-Class", "")
        texts = [archive.text(name) for name in filter(SLICE.fullmatch, archive.entries)]
        named = re.compile(rf"(?m)^slice\.factory={re.escape(factory)}$")
        text = next(filter(named.search, texts), "")
        code_file = factory.replace(".", "/") + ".class"
        code = archive.read(code_file)
        routes = [
            Route(e["method"], e["path"], e.get("security", "public"))
            for e in _entries(text, "route")
        ]
        calls, libraries = read_dependencies(archive.text(DEPENDENCIES + factory))
        return Manifest(
            as_node_writes(about["Slice-Artifact"]),
            tuple(_resources(text, code)),
            tuple(routes),
            calls,
            # Without a manifest of its own, any of them may be the one that a node reads.
            not any(map(OWN_WORK.search, [text] if text else texts)),
            libraries,
            _sections(archive.text(RESOURCES)),
            subscriptions=_handlers(text, "subscription"),
            consumers=_handlers(text, "stream"),
            scheduled_tasks=_handlers(text, "scheduled"),
            envelope=envelope[1].strip() if envelope else "",
        )


def _handlers(manifest: str, category: str) -> tuple[Handler, ...]:
    entries = [e for e in _entries(manifest, "reactive") if e.get("category") == category]
    return tuple(sorted(Handler(e.get("config", ""), e.get("method", "")) for e in entries))


def _resources(manifest: str, code: bytes) -> Iterator[Resource]:
    for name, kind in KINDS.items():
        for entry in _entries(manifest, name):
            if "config" in entry:
                yield Resource(kind or entry["type"], entry["config"])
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
    with opened(path) as archive:
        archive.check_size(JAR_MIGRATIONS, "schema/")
        text = archive.text(BLUEPRINT, BLUEPRINT_SIZE)
        if not text:
            raise UnfitJar(path, "is no JAR of a blueprint: it has no %s" % BLUEPRINT)
        archive.verify()
        checksums = {name: entry.CRC for name, entry in archive.entries.items()}
        size = sum(entry.file_size for entry in archive.entries.values())
        return BlueprintJar(path, text, checksums, size)


def is_same_code(one: Jar, other: Jar) -> bool:
    """Whether two JARs differ in nothing but when and where they were built."""
    return _code(one) == _code(other)


def _code(jar: Jar) -> dict[str, object]:
    with opened(jar) as archive:
        found: dict[str, object] = {}
        for name in archive.entries:
            if SLICE.fullmatch(name):
                found[name] = BUILT_AT.sub("", archive.text(name))
            elif not BUILD.fullmatch(name):
                found[name] = archive.entries[name].CRC
        return found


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
