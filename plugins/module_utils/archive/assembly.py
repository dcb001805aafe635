# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Puts the chosen copies of several hosts into one archive, and packs it as one file."""

from __future__ import annotations

import gzip
import shutil
import tempfile
import time
import zlib
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import closing, contextmanager
from dataclasses import replace
from pathlib import Path

from ..basics.checksums import BLOCK
from ..basics.files import replacing
from ..basics.times import utc
from .choice import Choice
from .errors import Damaged
from .follower import LARGEST
from .index import About, Place
from .seeding import count_restored
from .store import Store

# Writes a packed archive with these partitions of a member into a file.
Fetch = Callable[[str, Sequence[Place], Path], None]

SCRATCH = "/var/tmp"  # /tmp may be in memory
LARGEST_PACKED = 5 * LARGEST  # nine hosts have three copies of everything


@contextmanager
def scratch_folder() -> Iterator[Path]:
    with tempfile.TemporaryDirectory(prefix="aether-archive-", dir=SCRATCH) as folder:
        yield Path(folder)


@contextmanager
def packing(target: Path) -> Iterator[Store]:
    """Give an empty archive, and pack it as ``target`` if the block succeeds."""
    with scratch_folder() as folder:
        with closing(Store(folder / "archive")) as store:
            yield store
        _compress(store.path, target)


def _compress(path: Path, target: Path) -> None:
    with open(path, "rb") as source, replacing(target) as file, gzip.open(file, "wb", 1) as packed:
        shutil.copyfileobj(source, packed, BLOCK)


@contextmanager
def unpacked(packed: Path) -> Iterator[Store]:
    """Give a temporary copy of a packed archive. Raises Damaged if the file is torn or changed."""
    with scratch_folder() as folder:
        try:
            with gzip.open(packed) as source, open(folder / "archive", "wb") as file:
                while block := source.read(BLOCK):
                    file.write(block)
                    if file.tell() > LARGEST_PACKED:
                        raise gzip.BadGzipFile("it is larger than any archive")
                if not file.tell():
                    raise EOFError("it is empty")
        except (EOFError, gzip.BadGzipFile, zlib.error) as error:
            raise Damaged(packed, error) from None
        try:
            with closing(Store(folder / "archive")) as store:
                yield store
        except Damaged as error:
            if error.path != folder / "archive":
                raise
            raise Damaged(packed, error.cause) from None


def export(source: Store, places: Iterable[Place], target: Path) -> None:
    """Pack some partitions of an archive."""
    with packing(target) as store:
        store.note(source.about)
        for place in places:
            if place not in source.copies:
                raise OSError(f"The archive no longer has {place.stream}.")
            store.take(source, place)


def assemble(choice: Choice, fetch: Fetch, store: Store) -> None:
    """Fill an empty archive with the chosen copies. It gets the generation of the next cluster."""
    for member in sorted(set(choice.sources.values())):
        places = choice.places_of(member)
        with scratch_folder() as folder:
            fetch(member, places, folder / "part")
            with unpacked(folder / "part") as part:
                for place in places:
                    store.take(part, place)
    for place, copy in list(store.copies.items()):
        if place.is_of_keyspace:
            store.drop_before(place, copy.end)
    store.note(replace(choice.about, generation=next_generation(choice.about)))


def describe(store: Store) -> str:
    """Say what an assembled archive has, and of when."""
    records = sum(count_restored(store, p) for p in store.copies if not p.is_of_keyspace)
    at = utc(store.about.generation / 1000)
    return f"{store.count_entities():,} entities and {records:,} records and messages, as of {at}"


def next_generation(about: About) -> int:
    """Return a time in milliseconds, so that two attempts to form never share a generation."""
    return max(about.generation + 1, int(time.time() * 1000))
