# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads and writes the snapshot in which a node names its sealed records, and where logs begin."""

from __future__ import annotations

import hashlib
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from urllib.parse import unquote

from ..basics.files import replacing
from .index import Place

SEGMENTS, FLOORS = "streams", "stream-floors"
FIRST_SNAPSHOT = "snapshot-000001.dat"
LIFECYCLES, REFERENCES = "# Lifecycles", "# Refs"


def path_of_block(block: str) -> str:
    return f"segments/{block[:2]}/{block[2:4]}/{block}"


def _parts(name: str) -> tuple[str, Place, str] | None:
    """Return the kind, the partition and the offsets in the name of a reference."""
    parts = name.split("/")
    if len(parts) != 4 or parts[0] not in (SEGMENTS, FLOORS) or not parts[2].isdecimal():
        return None
    return parts[0], Place(parts[1], int(parts[2])), parts[3]


@dataclass(frozen=True)
class Snapshot:
    """``references``: name -> block. ``lifecycles``: block -> the rest of its line."""

    references: Mapping[str, str] = field(default_factory=dict)
    lifecycles: Mapping[str, str] = field(default_factory=dict)

    @classmethod
    def of(cls, streams: Path) -> Snapshot:
        """Read the last snapshot of a node. It is empty if there is none."""
        try:
            latest = (streams / "snapshots/LATEST").read_text(encoding="ascii").strip()
            return cls.parse((streams / "snapshots" / latest).read_text("utf-8").splitlines())
        except FileNotFoundError:
            return cls()

    @classmethod
    def parse(cls, lines: Sequence[str]) -> Snapshot:
        references: dict[str, str] = {}
        lifecycles: dict[str, str] = {}
        section = ""
        for line in filter(None, lines):
            if line.startswith("#"):
                section = line
            elif section == LIFECYCLES:
                block, _bar, rest = line.partition("|")
                lifecycles[block] = rest
            elif section == REFERENCES:
                name, _bar, block = line.rpartition("|")
                references[unquote(name)] = block  # the next release escapes some characters
        return cls(references, lifecycles)

    @classmethod
    def with_floors(cls, floors: Mapping[Place, int]) -> Snapshot:
        """Say where these logs begin. A node refuses any other log that lacks offset 0."""
        names = [f"{FLOORS}/{p.folder}/{p.number}/{floor - 1}" for p, floor in floors.items()]
        return cls({name: hashlib.sha256(name.encode()).hexdigest() for name in names})

    def entries(self, place: Place) -> Iterator[tuple[str, str, str]]:
        """Yield the kind, the offsets and the block of each reference to a partition."""
        for name, block in self.references.items():
            if (parts := _parts(name)) and parts[1] == place:
                yield parts[0], parts[2], block

    def places(self) -> set[Place]:
        return {parts[1] for parts in map(_parts, self.references) if parts}

    def blocks(self) -> list[str]:
        return sorted(set(self.references.values()))

    def only(self, places: Collection[Place]) -> Snapshot:
        wanted = set(places)
        names = [name for name in self.references if (p := _parts(name)) and p[1] in wanted]
        references = {name: self.references[name] for name in names}
        blocks = self.lifecycles.keys() & references.values()
        return Snapshot(references, {block: self.lifecycles[block] for block in blocks})

    def joined(self, other: Snapshot) -> Snapshot:
        references = {**self.references, **other.references}
        return Snapshot(references, {**self.lifecycles, **other.lifecycles})

    def text(self, node_id: str) -> str:
        hashed = "".join([*sorted(self.lifecycles), *sorted(self.references)])
        digest = hashlib.sha256(hashed.encode()).hexdigest()
        lines = [
            *("epoch=1", "timestamp=0", f"nodeId={node_id}", f"contentHash={digest}", ""),
            *(LIFECYCLES, *_lines(self.lifecycles), ""),
            *(REFERENCES, *_lines(self.references), ""),
        ]
        return "\n".join(lines)

    def write(self, streams: Path, node_id: str) -> None:
        """Make this the first snapshot of a node that has not started."""
        (streams / "snapshots").mkdir(parents=True, exist_ok=True)
        for name, text in ((FIRST_SNAPSHOT, self.text(node_id)), ("LATEST", FIRST_SNAPSHOT)):
            with replacing(streams / "snapshots" / name, 0o640) as file:
                file.write(text.encode())


def _lines(entries: Mapping[str, str]) -> Iterable[str]:
    return [f"{key}|{value}" for key, value in sorted(entries.items())]
