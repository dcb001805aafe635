# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The calls of each slice on all members, and which slices are too busy."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from itertools import zip_longest

from ...basics.errors import Data
from ...basics.findings import WARNING, Finding
from ..look import Layout
from .counters import Calls, Usage, combined, latency_rise, typical_latency
from .member_load import Load, milliseconds, rounded

RISE_SHARE = 0.2  # of the mean latency
RISE_FLOOR = 0.02  # seconds; less is noise
SLOWDOWN = 2  # times the mean before the window
# A full queue has a steady latency. It shows as slow calls, several at a time on each instance.
SLOW = 0.5  # seconds
QUEUED_CALLS = 2


@dataclass(frozen=True)
class SliceLoad:
    """One slice within a window."""

    artifact: str
    hosts: Sequence[str]  # members with an active instance
    free: Sequence[str]  # members that could take one, and are not busy
    instances: int  # that it has or wants
    requests: float | None  # calls a second
    by_member: Mapping[str, Calls]
    periods: Sequence[Calls]
    earlier: Calls  # from the members' starts to the window

    @property
    def latency(self) -> float | None:
        return sum(self.periods, Calls()).latency

    def instances_within(self, room: int) -> int:
        """Double the count at most: each instance costs heap and database connections."""
        return min(2 * self.instances, room)

    def latency_finding(self) -> Finding | None:
        """Say how the slice is too slow, if it is."""
        mean = self.latency
        typical = typical_latency(self.periods)
        if mean is None or typical is None or not self.hosts:
            return None
        takes = f"A call of {self.artifact} takes {1000 * mean:.0f} ms"
        rise = latency_rise(self.periods) or 0.0
        if rise > max(RISE_SHARE * mean, RISE_FLOOR):
            sentence = f"{takes}, and that rose by {1000 * rise:.0f} ms while it was measured."
            return Finding("latency", sentence, level=WARNING)
        before = typical_latency([self.earlier])
        if before is not None and typical > max(SLOWDOWN * before, before + RISE_FLOOR):
            sentence = f"{takes}. Earlier calls took {1000 * before:.0f} ms on average."
            return Finding("latency", sentence, level=WARNING)
        at_a_time = (self.requests or 0.0) * mean / len(self.hosts)
        if typical > SLOW and at_a_time > QUEUED_CALLS:
            sentence = (
                f"{takes}, and each instance has {at_a_time:.0f} calls at a time. Unless the slice"
                " is as slow without load, they wait in a queue."
            )
            return Finding("slow_slice", sentence, level=WARNING)
        return None

    def as_data(self) -> Data:
        data = {
            "artifact": self.artifact,
            "instances": len(self.hosts),
            "requests": self.requests,
            "latency": milliseconds(self.latency),
            "latency_rise": milliseconds(latency_rise(self.periods)),
        }
        return rounded(data)


def slice_loads(layout: Layout, loads: Sequence[Load]) -> list[SliceLoad]:
    """List the slices that are placed or were called, those with the most time in calls first."""
    usages = {load.node: combined(load.periods) for load in loads}
    counted = {node: usage for node, usage in usages.items() if usage.calls is not None}
    artifacts = set(layout.hosts)
    for usage in counted.values():
        artifacts.update(name for name, calls in (usage.calls or {}).items() if calls.count)
    slices = [_slice_load(artifact, layout, loads, counted) for artifact in sorted(artifacts)]
    return sorted(slices, key=lambda one: -sum(one.periods, Calls()).seconds)


def _slice_load(
    artifact: str, layout: Layout, loads: Sequence[Load], usages: Mapping[str, Usage]
) -> SliceLoad:
    def calls_in(usage: Usage | None) -> Calls:
        return usage.calls.get(artifact, Calls()) if usage and usage.calls else Calls()

    hosts = layout.active(artifact)
    with_room = {load.node for load in loads if not load.trouble and not load.is_busy}
    rate = sum(calls_in(usage).count / usage.seconds for usage in usages.values())
    is_counted = rate > 0 or any(host in usages for host in hosts)
    side_by_side = zip_longest(*(load.periods for load in loads))
    return SliceLoad(
        artifact=artifact,
        hosts=hosts,
        free=sorted(with_room.intersection(layout.on_duty).difference(hosts)),
        instances=max(len(hosts), layout.targets.get(artifact, 0)),
        requests=rate if is_counted else None,
        by_member={node: calls_in(usage) for node, usage in usages.items()},
        periods=[sum(map(calls_in, period), Calls()) for period in side_by_side],
        earlier=sum((load.earlier_calls.get(artifact, Calls()) for load in loads), Calls()),
    )


def busy_slices(slices: Sequence[SliceLoad], loads: Sequence[Load]) -> list[SliceLoad]:
    """Select the slices that are too slow, and the main slice of each busy member."""
    main = {_main_slice(load.node, slices) for load in loads if load.is_busy}
    return [one for one in slices if one.artifact in main or one.latency_finding()]


def _main_slice(node: str, slices: Sequence[SliceLoad]) -> str | None:
    """Name the member's only slice, or the one whose calls take the most time there."""
    calls = {one.artifact: one.by_member.get(node, Calls()) for one in slices if node in one.hosts}
    candidates = [artifact for artifact in calls if calls[artifact].count or len(calls) == 1]
    return max(candidates, key=lambda name: (calls[name].seconds, calls[name].count), default=None)
