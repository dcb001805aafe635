# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Chooses the best copy of each partition among the hosts, and says what a new cluster would lose.

Pure functions. Each acknowledged record is on as many hosts as its stream demands confirmations.
So the best copy has them all if fewer hosts than that are silent, or if so many of the partition's
holders answer that fewer of them can be.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field

from ..cluster.data.copies import name_of_stream
from .declarations import KEYSPACE, TOPIC, Declaration, Declarations
from .index import About, Copy, Cursor, Index, Place


@dataclass(frozen=True)
class Choice:
    """``sources``: the member with the best copy of each partition.

    ``missing``: sentences about records that may be lost. ``repeated``: those about records that
    consumers get a second time.
    """

    about: About = field(default_factory=About)
    sources: Mapping[Place, str] = field(default_factory=dict)
    missing: Sequence[str] = ()
    repeated: Sequence[str] = ()

    @property
    def is_known(self) -> bool:
        """Whether any archive can tell which data the cluster has."""
        return bool(self.about.declared.lineage)

    @property
    def losses(self) -> list[str]:
        return [*self.missing, *self.repeated]

    def places_of(self, member: str) -> list[Place]:
        return [place for place, source in self.sources.items() if source == member]


def choose(indexes: Mapping[str, Index]) -> Choice:
    """``indexes``: those of the hosts that answer, by member."""
    generation = max((index.about.generation for index in indexes.values()), default=0)
    present = {m: i for m, i in sorted(indexes.items()) if i.about.generation == generation}
    about = _merged(generation, [index.about for index in present.values()])
    # A host of an earlier generation proves that it has nothing of this one.
    silent = {m for m in about.members or indexes if m not in indexes or indexes[m].trouble}
    copies: dict[Place, dict[str, Copy]] = defaultdict(dict)
    for member, index in present.items():
        for copy in index.copies:
            copies[copy.place][member] = copy

    sources: dict[Place, str] = {}
    missing = list(_undeclared(present, about.declared))
    repeated: list[str] = []
    for _name, stream in sorted(about.declared.streams.items()):
        places = [Place(stream.folder, number) for number in range(stream.partitions)]
        best = {place: _best(copies[place]) for place in places if copies[place]}
        sources.update(best)
        missing += _unproven(stream, [copies[place] for place in places], silent)
        repeated += repeats(stream, [copies[p][member] for p, member in best.items()], about)
    return Choice(about, sources, missing, repeated)


def _merged(generation: int, abouts: Sequence[About]) -> About:
    if not abouts:
        return About()
    declared = max((about.declared for about in abouts), key=lambda each: each.version)
    newest = max(abouts, key=lambda about: (about.served_at, len(about.members)))
    cursors: dict[tuple[str, int, str], Cursor] = {}
    for cursor in (cursor for about in abouts for cursor in about.cursors):
        other = cursors.get(cursor[:3], cursor)
        furthest = max(cursor, other)
        cursors[cursor[:3]] = furthest._replace(seen_at=max(cursor.seen_at, other.seen_at))
    about = About(generation, declared, (), newest.members, newest.served_at)
    return about.with_cursors(cursors.values())


def _best(copies: Mapping[str, Copy]) -> str:
    return max(copies, key=lambda member: (copies[member].rank, -copies[member].first))


def _unproven(
    stream: Declaration, partitions: Sequence[Mapping[str, Copy]], silent: set[str]
) -> Iterator[str]:
    numbers = []
    lacking: set[str] = set()
    for number, copies in enumerate(partitions):
        unknown = silent | {member for member, copy in copies.items() if copy.has_gap}
        epoch = max((copy.rank[0] for copy in copies.values()), default=())
        answering = [copy for member, copy in copies.items() if member not in unknown]
        holders = sum(copy.is_held and copy.rank[0] == epoch for copy in answering)
        if min(len(unknown), stream.copies - holders) >= stream.confirmations:
            numbers.append(str(number))
            lacking |= unknown
    if numbers:
        which = (
            f"Partition {numbers[0]}" if len(numbers) == 1 else f"Partitions {', '.join(numbers)}"
        )
        yield (
            f"{which} of {name_of_stream(stream.name)} may lose acknowledged writes, because no"
            f" complete archive of {', '.join(sorted(lacking))} is at hand."
        )


def _undeclared(indexes: Mapping[str, Index], declared: Declarations) -> Iterator[str]:
    """Name the logs of which no host has the declaration. If one had it, the stream was deleted."""
    known = {folder for index in indexes.values() for folder in index.about.declared.by_folder}
    streams = {
        copy.place.stream
        for index in indexes.values()
        for copy in index.copies
        if copy.end and copy.is_held and copy.place.folder not in known
    }
    for stream in sorted(streams if declared.lineage else ()):
        yield f"All of {name_of_stream(stream)} is lost, because no archive has its declaration."


def repeats(stream: Declaration, copies: Sequence[Copy], about: About) -> Iterator[str]:
    """A new cluster has no cursors. A topic leaves out what is consumed, but a stream cannot."""
    if stream.name.startswith((TOPIC, KEYSPACE)):
        return
    read = [(copy, max(cursors)) for copy in copies if (cursors := about.offsets_in(copy.place))]
    count = sum(max(0, min(cursor, copy.end) - copy.first) for copy, cursor in read)
    name = name_of_stream(stream.name)
    if count:
        yield f"The consumers of {name} get {count} records again."
    if any(copy.first for copy, _cursor in read):
        yield f"The offsets of {name} begin again at 0, because its consumers can only start there."
    elif not all(copy.can_keep_offsets for copy in copies):
        yield f"The offsets of {name} begin again at 0, because too few of its records are left."
