# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A member's counters, and what follows from two readings of them.

Aether's own rates and means cover the whole life of a process (docs/product.md 8).
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from statistics import median

FEWEST_CALLS = 5  # for a latency that is compared with another


@dataclass(frozen=True)
class Calls:
    """Finished calls of a slice, and the seconds that they took together.

    ``untimed``: those of them whose duration Aether has not measured (docs/product.md 8).
    """

    count: int = 0
    seconds: float = 0.0
    untimed: int = 0

    def __add__(self, other: Calls) -> Calls:
        untimed = self.untimed + other.untimed
        return Calls(self.count + other.count, self.seconds + other.seconds, untimed)

    def __sub__(self, other: Calls) -> Calls:
        untimed = self.untimed - other.untimed
        return Calls(self.count - other.count, self.seconds - other.seconds, untimed)

    @property
    def timed(self) -> int:
        return self.count - self.untimed

    @property
    def latency(self) -> float | None:
        """The mean seconds of a call. Without timed calls there is none."""
        return max(self.seconds, 0.0) / self.timed if self.timed > 0 else None


@dataclass(frozen=True)
class Counters:
    """What a member has counted since its start. None for what it does not show."""

    at: float  # by the reader's monotonic clock
    calls: Mapping[str, Calls] = field(default_factory=dict)  # by artifact
    cpu_seconds: float | None = None
    cores: float | None = None  # that its JVM may use
    live_heap: float | None = None  # bytes that have survived a collection


@dataclass(frozen=True)
class Usage:
    """What a member has done within ``seconds``."""

    seconds: float
    calls: Mapping[str, Calls] | None = None
    cpu_seconds: float | None = None
    cores: float | None = None

    @property
    def cpu(self) -> float | None:
        """The node's own share of its cores, from 0 to 1."""
        if self.cpu_seconds is None or not self.cores:
            return None
        return min(self.cpu_seconds / self.seconds / self.cores, 1.0)

    @property
    def total(self) -> Calls:
        return sum((self.calls or {}).values(), Calls())

    @property
    def requests(self) -> float | None:
        """Calls a second, of all slices."""
        return None if self.calls is None else self.total.count / self.seconds

    @property
    def latency(self) -> float | None:
        return self.total.latency


def usage_between(before: Counters, after: Counters) -> Usage | None:
    """Subtract two readings. Returns None if a restart has reset the counters between them."""
    if after.at <= before.at:
        return None
    cpu_seconds = None
    if before.cpu_seconds is not None and after.cpu_seconds is not None:
        cpu_seconds = after.cpu_seconds - before.cpu_seconds
        if cpu_seconds < 0:
            return None
    calls = {
        artifact: after.calls.get(artifact, Calls()) - before.calls.get(artifact, Calls())
        for artifact in sorted({*before.calls, *after.calls})
    }
    if any(new.count < 0 for new in calls.values()):
        return None
    return Usage(after.at - before.at, calls, cpu_seconds, after.cores)


def combined(periods: Sequence[Usage | None], cpu_limit: float | None = None) -> Usage:
    """Add up a member's known periods. A JVM rounds the ``cpu_limit`` of its cgroup up."""
    known = [period for period in periods if period]
    if not known:
        return Usage(0.0)
    calls: dict[str, Calls] = {}
    for period in known:
        for artifact, new in (period.calls or {}).items():
            calls[artifact] = calls.get(artifact, Calls()) + new
    cpu_times = [period.cpu_seconds for period in known if period.cpu_seconds is not None]
    return Usage(
        seconds=sum(period.seconds for period in known),
        calls=calls,
        cpu_seconds=sum(cpu_times) if len(cpu_times) == len(known) else None,
        cores=min(filter(None, (known[-1].cores, cpu_limit)), default=None),
    )


def typical_latency(periods: Sequence[Calls]) -> float | None:
    """Take the median of the periods' means, which a single pause does not move."""
    if sum(calls.timed for calls in periods) < FEWEST_CALLS:
        return None
    return median(calls.latency for calls in periods if calls.latency is not None)


def latency_rise(periods: Sequence[Calls]) -> float | None:
    """Compute the seconds by which calls are slower in the last half than in the first."""
    half = len(periods) // 2
    first = typical_latency(periods[:half])
    last = typical_latency(periods[-half:])
    return None if first is None or last is None else last - first
