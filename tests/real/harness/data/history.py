# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the client has written, and what a member may therefore answer. A file keeps it.

Times are seconds since the epoch. A write that was acknowledged until ``safe_until`` must be there.
Any other write may be there or not.
"""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import asdict, dataclass, field
from pathlib import Path

LONG_AGO = 0.0


@dataclass
class Write:
    amount: int | None  # None: the entity does not exist
    acknowledged_at: float | None = None


@dataclass
class Timer:
    due_at: float
    acknowledged_at: float | None = None


@dataclass(frozen=True)
class Reading:
    """What a member says of an entity."""

    amount: int | None
    status: str = ""
    expiries: int = 0


@dataclass
class Entity:
    """Its writes never overlap, and none follows one that was not acknowledged."""

    key: str
    size: int  # of its status
    writes: list[Write] = field(default_factory=lambda: [Write(None, LONG_AGO)])
    timer: Timer | None = None

    @property
    def status(self) -> str:
        return (self.key * self.size)[: self.size]

    def allows(self, reading: Reading, safe_until: float) -> bool:
        """Tell whether this reading is right, after the timer was due."""
        safe = [n for n, write in enumerate(self.writes) if is_safe(write, safe_until)]
        if reading.amount not in [write.amount for write in self.writes[safe[-1] :]]:
            return False
        if reading.amount is None:
            return True
        if reading.expiries == 0:
            must_fire = self.timer is not None and is_safe(self.timer, safe_until)
            return reading.status == self.status and not must_fire
        return self.timer is not None and (reading.status, reading.expiries) == ("expired", 1)

    def lost_writes(self, reading: Reading) -> list[float]:
        """Return when each write was acknowledged that this reading lacks."""
        lost: list[Write | Timer] = []
        for write in reversed(self.writes):
            if write.amount == reading.amount:
                break
            lost.append(write)
        if self.timer and not reading.expiries:
            lost.append(self.timer)
        return [write.acknowledged_at for write in lost if write.acknowledged_at is not None]

    def settle(self, reading: Reading) -> None:
        """Expect this reading from now on."""
        self.writes = [Write(reading.amount, LONG_AGO)]
        if self.timer:
            self.timer = Timer(LONG_AGO, LONG_AGO if reading.expiries else None)


@dataclass
class Record:
    acknowledged_at: float | None = None
    offset: int | None = None  # once a read has shown it

    def allows(self, offsets: list[int], safe_until: float) -> bool:
        """Tell whether it is right that the stream has this record at these offsets."""
        if not offsets:
            return not is_safe(self, safe_until)
        return len(offsets) == 1 and self.offset in (None, offsets[0])


def is_safe(write: Write | Timer | Record, safe_until: float) -> bool:
    return write.acknowledged_at is not None and write.acknowledged_at <= safe_until


def wrong_repeats(repeated: set[int], sent_at: Mapping[int, float], since: float) -> set[int]:
    """Return the repeated messages that were sent before ``since``, or in an earlier row."""
    return {number for number in repeated if sent_at.get(number, LONG_AGO) < since}


@dataclass
class History:
    entities: dict[str, Entity] = field(default_factory=dict)
    records: dict[str, Record] = field(default_factory=dict)  # by their payloads

    @classmethod
    def load(cls, path: Path) -> History:
        if not path.exists():
            return cls()
        stored = json.loads(path.read_text())
        history = cls(records={key: Record(**value) for key, value in stored["records"].items()})
        for key, entity in stored["entities"].items():
            writes = [Write(**write) for write in entity["writes"]]
            timer = Timer(**entity["timer"]) if entity["timer"] else None
            history.entities[key] = Entity(key, entity["size"], writes, timer)
        return history

    def save(self, path: Path) -> None:
        path.write_text(json.dumps(asdict(self)))

    def count_pending_timers(self, moment: float) -> int:
        timers = [entity.timer for entity in self.entities.values() if entity.timer]
        return sum(is_safe(timer, moment) and timer.due_at > moment for timer in timers)
