# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""How long does a cluster with data last? Aether 1.0.0-rc4 deletes nothing from its DHT.

Each checkpoint, sealed record and cursor is a block. Its writer has it on disk, and three members
keep it in their heaps (docs/product.md 5). Pure functions.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from statistics import fmean, median
from typing import NamedTuple

DHT_COPIES = 3
USABLE_HEAP = 0.9  # the collector needs the rest
MOST_KEYS = 40_000  # the repair of the DHT then takes a third of the time
READ_EVERY = 20.0  # seconds
# In readings. A step has two checkpoints.
STEP, FIRST_FORECAST, RECENT, LONG, MOST_READINGS = 3, 9, 15, 180, 4320
HORIZON = 365 * 86400.0


class Reading(NamedTuple):
    """``written``: the bytes of the node's own blocks. ``live_heap``: with some garbage."""

    at: float
    written: float
    keys: int
    live_heap: float
    max_heap: float


class Growth(NamedTuple):
    """What one member has read of its own node. ``free_heap``: in bytes."""

    bytes_per_second: float
    keys_per_second: float
    keys: float
    free_heap: float


class Forecast(NamedTuple):
    """The seconds until a member's heap is full, and until its DHT is too large to repair."""

    heap: float
    dht: float

    @property
    def seconds(self) -> float:
        return min(self.heap, self.dht)


def growth_of(readings: Sequence[Reading]) -> Growth | None:
    """Return None until the readings cover some minutes."""
    if len(readings) < FIRST_FORECAST:
        return None
    last = readings[-1]
    moments = [reading.at for reading in readings]
    least_garbage = min(each.live_heap for each in readings[-2 * STEP :])
    return Growth(
        _rate(moments, [reading.written for reading in readings]),
        _rate(moments, [reading.keys for reading in readings]),
        last.keys,
        USABLE_HEAP * last.max_heap - least_garbage,
    )


def _rate(moments: Sequence[float], values: Sequence[float]) -> float:
    """Return the usual rate of the last minutes, or the mean of the last day if that is higher.

    The median leaves out one burst, such as the blocks that a new process gets. The mean has the
    bursts that return.
    """

    def between(first: int, last: int) -> float:
        return (values[last] - values[first]) / (moments[last] - moments[first])

    count = len(values)
    usual = median(between(n, n + STEP) for n in range(max(0, count - RECENT), count - STEP))
    return max(0.0, usual, between(RECENT, -1) if count >= LONG else 0.0)


def forecasts(growths: Mapping[str, Growth]) -> dict[str, Forecast]:
    """Forecast for each member that tells its growth. The others are taken to write as much."""
    if not growths:
        return {}
    rate = fmean(each.bytes_per_second for each in growths.values()) * DHT_COPIES
    return {
        member: Forecast(
            _lasts(each.free_heap, rate), _lasts(MOST_KEYS - each.keys, each.keys_per_second)
        )
        for member, each in growths.items()
    }


def _lasts(room: float, rate: float) -> float:
    return min(HORIZON, max(0.0, room) / rate) if rate else HORIZON
