# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Decides how much of a partition the archive keeps as single records."""

from __future__ import annotations

from .declarations import TOPIC, Declaration
from .index import COMPARED, Copy
from .store import Store

# A new owner may cut off the end of a log, so the last records of a keyspace are not folded.
UNFOLDED = 1000
UNFOLDED_BYTES = 2**20
SEALED_FOR = 24 * 3600 * 1000  # milliseconds; Aether serves records that long, whatever is declared


def first_to_keep(store: Store, copy: Copy, stream: Declaration | None, now: int) -> int:
    """Return the first offset to keep.

    More records or bytes than a stream declares would not fit into the ring of a new node, which
    then seals them one by one into the heaps of all members.
    """
    if copy.place.is_of_keyspace:
        return _first_unfolded(copy)
    if stream is None:
        return copy.first
    needed = min(store.about.offsets_in(copy.place), default=copy.end)
    if not stream.name.startswith(TOPIC):  # twice as many, because a new owner may cut off the end
        needed = min(needed, copy.end - 2 * COMPARED)
    size = copy.size
    exceeds = all if stream.needs_all_limits else any
    for record in store.records(copy.place):
        limits = (
            copy.end - record.offset > stream.most_records,
            size > stream.most_bytes,
            now - record.milliseconds > max(stream.most_milliseconds, SEALED_FOR),
        )
        if record.offset >= needed or not exceeds(limits):
            return record.offset
        size -= len(record.payload)
    return copy.end


def _first_unfolded(copy: Copy) -> int:
    count = copy.end - copy.first
    fitting = count * UNFOLDED_BYTES // max(copy.size, 1)
    kept = min(UNFOLDED, fitting)
    return copy.end - kept if count > 2 * kept else copy.first
