# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""How busy is a member, and how busy would the others be without it?"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass, field
from statistics import fmean

from ...basics.errors import Data
from ...basics.findings import Finding
from ..model import Trouble
from .counters import Calls, Counters, Usage, combined, latency_rise, usage_between

# (warning, critical) of the runbook. Only the critical one for heap is from the product
# (docs/product.md 9).
THRESHOLDS = {"cpu.usage": (0.7, 0.9), "heap.usage": (0.8, 0.85)}
BUSY = THRESHOLDS["cpu.usage"][0]
IDLE = 0.3

# The alert threshold that each node adds by itself (docs/product.md 9).
BUILT_IN = ("entity.checkpoint.lag.max", (5000.0, 10000.0))


@dataclass(frozen=True)
class Machine:
    """A member's host. ``load``: load average of the last minute.

    ``cpu``: used part of its processors, None if not measured. ``cpu_limit``: the cores that a
    cgroup allows the node. The cores and the memory respect such limits.
    """

    cores: int
    memory_mb: int
    available_mb: int = 0
    load: float = 0.0
    disk_mb: int = 0
    cpu: float | None = None
    cpu_limit: float | None = None


@dataclass(frozen=True)
class Reading:
    """A member's answers at one moment, or the ``trouble`` why there are none."""

    counters: Counters | None = None
    heap: float | None = None  # with garbage
    heap_max: float | None = None
    trouble: Trouble | None = None


@dataclass(frozen=True)
class Load:
    """What was measured of a member within a window. None is unknown."""

    node: str
    cpu: float | None = None  # the node's own share of its cores, from 0 to 1
    heap: float | None = None  # without garbage, from 0 to 1
    heap_max: float | None = None  # bytes
    requests: float | None = None  # calls a second
    latency: float | None = None  # mean milliseconds
    latency_rise: float | None = None  # milliseconds
    trouble: Trouble | None = None  # why it was not measured
    samples: int = 1
    missed: int = 0
    machine: Machine | None = None
    cores: float | None = None
    periods: Sequence[Usage | None] = ()  # from each reading to the next
    earlier_calls: Mapping[str, Calls] = field(default_factory=dict)  # before the window

    @property
    def down(self) -> bool:
        return self.trouble is not None and self.trouble.kind == "down"

    @property
    def host_cpu(self) -> float | None:
        return self.machine.cpu if self.machine else None

    @property
    def other_cpu(self) -> float:
        """The share of other processes on its host, as far as it is known."""
        return max((self.host_cpu or 0.0) - (self.cpu or 0.0), 0.0)

    @property
    def is_busy(self) -> bool:
        return (self.cpu or 0.0) > BUSY

    @property
    def is_idle(self) -> bool:
        return self.cpu is not None and self.cpu < IDLE

    def as_data(self) -> Data:
        data = asdict(self)
        del data["periods"], data["earlier_calls"]
        data.update(measured=not self.trouble, trouble=str(self.trouble or ""), down=self.down)
        data["heap_max"] = int(self.heap_max or 0) or None
        data["host_cpu"] = self.host_cpu
        return rounded(data)


def rounded(data: Data) -> Data:
    return {k: round(v, 4) if isinstance(v, float) else v for k, v in data.items()}


def milliseconds(seconds: float | None) -> float | None:
    return None if seconds is None else 1000 * seconds


def in_window(node: str, readings: Sequence[Reading], machine: Machine | None = None) -> Load:
    """Compute a member's load. If it was silent half of the time, it was not measured."""
    answered = [reading for reading in readings if not reading.trouble]
    silent = [reading for reading in readings if reading.trouble]
    common: Data = {"samples": len(answered), "missed": len(silent), "machine": machine}
    if len(silent) >= len(answered):
        return Load(node, trouble=silent[-1].trouble, **common)
    periods = [_period(before, after) for before, after in zip(readings, readings[1:])]
    usage = combined(periods, machine.cpu_limit if machine else None)
    host_cpu = machine.cpu if machine else None
    cpu = host_cpu if usage.cpu is None else usage.cpu
    if cpu is None:
        common.update(samples=0, missed=len(readings))
        hidden = Trouble("not_aether", "it does not show its processor time.")
        return Load(node, trouble=hidden, **common)
    first = answered[0].counters
    rise = latency_rise([period.total if period else Calls() for period in periods])
    return Load(
        node,
        cpu=round(cpu, 3),
        heap=_heap_without_garbage(answered),
        heap_max=answered[-1].heap_max,
        requests=usage.requests,
        latency=milliseconds(usage.latency),
        latency_rise=milliseconds(rise),
        cores=usage.cores,
        periods=periods,
        earlier_calls=first.calls if first else {},
        **common,
    )


def _period(before: Reading, after: Reading) -> Usage | None:
    if before.counters and after.counters:
        return usage_between(before.counters, after.counters)
    return None


def _heap_without_garbage(readings: Sequence[Reading]) -> float | None:
    """Take the window's minimum, of the live size where a member shows it."""
    shares = [reading.heap for reading in readings if reading.heap is not None]
    for reading in readings:
        if reading.counters and reading.counters.live_heap and reading.heap_max:
            shares.append(reading.counters.live_heap / reading.heap_max)
    return round(min(shares), 9) if shares else None


def left_with(
    loads: Sequence[Load], leaving: Sequence[str] = (), restarting: bool = False
) -> tuple[int, float | None]:
    """(lowest number of running members during a change, processor usage of each).

    The usage is None if unknown. ``leaving``: ids that leave for good. ``restarting``: whether the
    others restart, too, one at a time. A member that is down has no load to take over. One that
    runs without telling its load counts as busy as the busiest one if it leaves. The load of other
    processes stays on their hosts.
    """
    known = {load.node: load.cpu or 0.0 for load in loads if not load.trouble}
    count = len(set(known) - set(leaving))
    count -= restarting and (count > 1 or not leaving)
    if count < 1:
        return 0, None
    unknown = [m for m in loads if m.trouble and not m.down and m.node in leaving]
    of_nodes = sum(known.values()) + len(unknown) * max(known.values())
    return count, of_nodes / count + _of_other_processes(loads, leaving)


def _of_other_processes(loads: Sequence[Load], leaving: Sequence[str]) -> float:
    return fmean(load.other_cpu for load in loads if not load.trouble and load.node not in leaving)


def overload(
    loads: Sequence[Load], leaving: Sequence[str] = (), restarting: bool = False
) -> Finding | None:
    """A refusal if the remaining members would be critically busy, else None."""
    count, cpu = left_with(loads, leaving, restarting)
    if cpu is None or not is_overloaded(cpu):
        return None
    others = _of_other_processes(loads, leaving)
    remedy = "Add nodes"
    if others > cpu / 2:
        remedy = f"Other processes than the nodes use {100 * others:.0f} %. Move those"
    sentence = (
        f"During this change, the remaining {count} would use {100 * cpu:.0f} % of their"
        f" processors. {remedy}, wait for less load, or set aether_allow_overload=true."
    )
    return Finding("overload", sentence, "aether_allow_overload")


def growth_overload(loads: Sequence[Load]) -> Finding | None:
    """A refusal if the members are critically busy already, else None."""
    _count, cpu = left_with(loads)
    if cpu is None or not is_overloaded(cpu):
        return None
    sentence = (
        f"The members' hosts use {100 * cpu:.0f} % of their processors. A growth can then cost the"
        " majority, and with it all entities, streams and durable topics. Lower the load, give the"
        " hosts more processors, or set aether_allow_overload=true."
    )
    return Finding("overload", sentence, "aether_allow_overload")


def is_overloaded(cpu: float) -> bool:
    return round(cpu, 9) > THRESHOLDS["cpu.usage"][1]


def without_built_in(
    thresholds: Mapping[str, tuple[float, float]],
) -> dict[str, tuple[float, float]]:
    """Leave BUILT_IN out unless it has other levels, because an empty cluster shows it, too."""
    return {metric: levels for metric, levels in thresholds.items() if (metric, levels) != BUILT_IN}
