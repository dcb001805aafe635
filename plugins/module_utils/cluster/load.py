# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""How busy is a member, and how busy would the others be without it?"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import asdict, dataclass, replace
from statistics import fmean

from ..basics.errors import Data
from ..basics.findings import Finding

# (warning, critical) of the runbook. Only the critical one for heap is from the product
# (docs/product.md 6).
THRESHOLDS = {"cpu.usage": (0.7, 0.9), "heap.usage": (0.8, 0.85)}


@dataclass(frozen=True)
class Machine:
    """A member's host. ``load``: load average of the last minute.

    ``cpu``: used part of its processors, None if not measured.
    """

    cores: int
    memory_mb: int
    available_mb: int = 0
    load: float = 0.0
    disk_mb: int = 0
    cpu: float | None = None


@dataclass(frozen=True)
class Load:
    """What a member says of itself. None: it does not say it.

    ``cpu``, ``heap``: from 0 to 1. ``heap_max``: bytes. ``requests``: per second. ``latency``: the
    median in milliseconds, which rises by ``latency_rise`` within the window. ``trouble``: why it
    says nothing. ``down``: it does not answer. ``samples``, ``missed``: how often it said something
    and nothing.
    """

    node: str
    cpu: float | None = None
    heap: float | None = None
    heap_max: float | None = None
    requests: float | None = None
    latency: float | None = None
    latency_rise: float | None = None
    trouble: str = ""
    down: bool = False
    samples: int = 1
    missed: int = 0
    machine: Machine | None = None

    def as_data(self) -> Data:
        heap_max = int(self.heap_max or 0) or None
        data = {**asdict(self), "measured": not self.trouble, "heap_max": heap_max}
        return {k: round(v, 4) if isinstance(v, float) else v for k, v in data.items()}


def in_window(looks: Sequence[Load]) -> Load:
    """The mean of what a member said. If it was silent half of the time, it was not measured."""
    told, silent = [m for m in looks if not m.trouble], [m for m in looks if m.trouble]
    means: Data = {"samples": len(told), "missed": len(silent)}
    if len(silent) >= len(told):
        return replace(silent[-1], **means)
    half = len(told) // 2
    for what in ("cpu", "heap", "requests", "latency"):
        said = [getattr(look, what) for look in told]
        if None not in said:
            means[what] = round(fmean(said), 9)
            if half and what == "latency":
                # The window is twice as long as the time between the middles of its halves.
                means["latency_rise"] = 2 * (fmean(said[-half:]) - fmean(said[:half]))
    return replace(told[-1], **means)


def left_with(
    loads: Sequence[Load], leaving: Sequence[str] = (), restarting: bool = False
) -> tuple[int, float | None]:
    """(lowest number of running members during a change, processor usage of each).

    The usage is None if unknown. ``leaving``: ids that leave for good. ``restarting``: whether the
    others restart, too, one at a time. A member that is down has no load to take over. One that
    runs without telling its load counts as busy as the busiest one if it leaves.
    """
    known = {load.node: load.cpu or 0.0 for load in loads if not load.trouble}
    count = len(set(known) - set(leaving))
    count -= restarting and (count > 1 or not leaving)
    if count < 1:
        return 0, None
    unknown = [m for m in loads if m.trouble and not m.down and m.node in leaving]
    return count, (sum(known.values()) + len(unknown) * max(known.values())) / count


def overload(
    loads: Sequence[Load], leaving: Sequence[str] = (), restarting: bool = False
) -> Finding | None:
    """A refusal if the remaining members would be critically busy, else None."""
    count, cpu = left_with(loads, leaving, restarting)
    if cpu is None or not is_overloaded(cpu):
        return None
    text = (
        "During this change, the remaining %d would use %.0f %% of their processors. Add nodes,"
        " wait for less load, or set aether_allow_overload=true."
    )
    return Finding("overload", text % (count, 100 * cpu), "aether_allow_overload")


def is_overloaded(cpu: float) -> bool:
    return round(cpu, 9) > THRESHOLDS["cpu.usage"][1]
