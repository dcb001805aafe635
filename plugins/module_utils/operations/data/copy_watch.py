# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Watches the copies over time.

No request shows that a copy is damaged. It follows its owner at first, and then stops for good.
"""

from __future__ import annotations

import time
from dataclasses import dataclass, replace
from weakref import WeakKeyDictionary, proxy

from ...cluster.data.copies import BEHIND, DAMAGED, GOOD, NEW, STUCK, Copies, Copy, Partition
from ...cluster.look import Look
from ...cluster.members.verdict import Damage
from ..session import Session
from .copy_proofs import CopyProofs
from .copy_reading import read_copies
from .own_logs import Place

# Within 25 s, a replica compares itself with its owner. Then a good one confirms its offset, also
# to a new owner, and a damaged one stops.
PROBATION = 30.0
STALLED = 35.0
LONGEST_DOWNLOAD = 240.0  # the offset of a copy stands still until it has fetched all
YOUNG_MEMBER = 60  # seconds of uptime in which it gets its seat and its copies, and is on probation


@dataclass(frozen=True)
class _Seen:
    """A copy at the last poll. ``since``: when it became good, or last advanced while behind.

    ``records``: those of its partition when the watch first saw that.
    """

    copy: Copy
    owner: str
    since: float
    records: int


class CopyHistory:
    """Remembers earlier polls, to tell new and damaged copies from the others."""

    def __init__(self) -> None:
        self._seen: dict[Place, dict[str, _Seen]] = {}

    def judged(self, copies: Copies, uptimes: dict[str, int], now: float) -> Copies:
        """Note a poll, and return it with the states that only time shows."""
        partitions = [p if p.trouble else self._judged(p, uptimes, now) for p in copies.partitions]
        return replace(copies, partitions=tuple(partitions))

    def _judged(self, partition: Partition, uptimes: dict[str, int], now: float) -> Partition:
        place = (partition.stream, partition.number)
        earlier = self._seen.get(place, {})
        records = min((seen.records for seen in earlier.values()), default=partition.records)
        self._seen[place] = {}
        copies = []
        for copy in partition.copies:
            if earlier or copy.state != GOOD:
                since = _since(copy, partition.owner, earlier.get(copy.node_id), now)
            else:  # only the age of its member tells how old it is
                uptime = uptimes.get(copy.member, YOUNG_MEMBER)
                since = min(now, now + YOUNG_MEMBER - uptime - PROBATION)
            self._seen[place][copy.node_id] = _Seen(copy, partition.owner, since, records)
            is_written = partition.records > records and copy.member != partition.owner
            copies.append(replace(copy, state=_state(copy, now - since, is_written)))
        return replace(partition, copies=tuple(copies))


def _since(copy: Copy, owner: str, before: _Seen | None, now: float) -> float:
    """Return since when a copy is good, or behind without progress."""
    if before is None or before.copy.state != copy.state:
        return now
    is_unchanged = (before.copy.offset, before.owner) == (copy.offset, owner)
    return before.since if copy.state == GOOD or is_unchanged else now


def _state(copy: Copy, seconds: float, is_written: bool) -> str:
    """Return a copy's state. Only writes damage a copy, and only they would show the damage."""
    if copy.state == BEHIND and copy.is_proven:
        return STUCK if seconds >= LONGEST_DOWNLOAD else BEHIND
    if copy.state == BEHIND:
        return DAMAGED if seconds >= STALLED else BEHIND
    is_on_probation = is_written and seconds < PROBATION and not copy.is_proven
    return NEW if copy.state == GOOD and is_on_probation else copy.state


class CopyWatch:
    """Polls the copies. Keep one from before a stop to after the start: it knows the new ones."""

    def __init__(self, session: Session):
        self._session = session
        self._proofs = CopyProofs(session)
        self._history = CopyHistory()

    def poll(self, look: Look, told: Damage | None = None) -> Copies:
        """Read the copies, and judge them together with the earlier polls."""
        uptimes = {view.id: int(view.uptime or 0) for view in look.answering}
        copies = self._proofs.judged(read_copies(self._session, look), told or {})
        return self._history.judged(copies, uptimes, time.monotonic())


_watches: WeakKeyDictionary[Session, CopyWatch] = WeakKeyDictionary()


def watch_of(session: Session) -> CopyWatch:
    """Return the one watch of a session."""
    return _watches.setdefault(session, CopyWatch(proxy(session)))
