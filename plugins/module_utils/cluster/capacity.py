# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Advises whether a cluster needs more, fewer or larger nodes.

The rules are from the runbook ("When to Scale"): scale out if processors are above 70 %, if latency
rises, or if slices need more nodes. Scale in below 30 %, if the remaining nodes stay below 70 %.
Add nodes first, then use larger ones. More nodes free no heap: each keeps the metrics of all.
"""

from __future__ import annotations

import math
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from ..basics.findings import WARNING, Finding
from .heap import HeapEstimate
from .load import THRESHOLDS, Load, is_overloaded
from .refusals import MOST, SMALLEST
from .sizing import DEVELOPMENT, HEAP_WARNING_SHARE, MEMORY_SHARE, PROFILES, usual_profile

OK, CRITICAL = "ok", "critical"
LEVELS = (OK, WARNING, CRITICAL)
OUT, IN, HOLD, UP = "scale_out", "scale_in", "hold", "size_up"
SENTENCES = {
    OUT: "Scale out, from %(now)d to %(nodes)d nodes.",
    IN: "Scale in, from %(now)d to %(nodes)d nodes, one at a time.",
    UP: "Size up: use larger hosts for the %(now)d nodes.",
    HOLD: "Hold: %(now)d nodes.",
}
LARGER_HEAP = "Size up: give the %(now)d nodes a larger aether_heap."
REASONS = (
    Finding("cpu_high", "The nodes use more than 70 % of their processors on average."),
    Finding("heap_high", "The nodes use more than 80 % of their heaps on average."),
    Finding("latency", "Latency rises by more than 20 % of its mean while it is measured."),
    Finding("slices", "A slice wants more instances than there are nodes. Each node runs one."),
    Finding("few", "Production needs at least 3 nodes."),
    Finding("even", "An even number of members can lose no more of them than one less can."),
    Finding("largest", "The load needs more nodes than a cluster can have. Use larger hosts."),
    Finding(
        "without_one", "If one node is lost, the others use more than 90 % of their processors."
    ),
)


def advise(
    loads: Sequence[Load],
    profile: str,
    wanted: Mapping[str, int],
    degraded: str,
    sizes: tuple[int, int] = (1, MOST),
    history: HeapEstimate | None = None,
) -> dict[str, Any]:
    """The result ``advice`` of aether_capacity_info. ``loads``: one for every member.

    ``profile``: aether_profile, or empty. ``wanted``: artifact -> instances. ``degraded``: why the
    cluster is not healthy, else empty. Then no scaling is advised, nor if no member was measured.
    ``sizes``: the fewest and the most members that the release runs with.
    """
    now, (fewest, most) = len(loads), sizes
    least = fewest if profile == DEVELOPMENT else SMALLEST

    def fitting(count: int) -> int:
        """The next odd number that a cluster may have."""
        return min(max(count + 1 - count % 2, least), most)

    measured = [load for load in loads if not load.trouble]
    count, total = len(measured), round(sum(load.cpu or 0.0 for load in measured), 9)
    heap, needed = sum(load.heap or 0.0 for load in measured), math.ceil(round(total / 0.7, 9))
    carried = {k: total / k for k in (count - 1, count, count + 2) if k > 0 and count}
    rise = sum((load.latency_rise or 0) - 0.2 * (load.latency or 0) for load in measured)
    # The number of nodes that each reason asks for.
    wants = {
        "cpu_high": needed,
        "few": least,
        "latency": now + (rise > 0),
    }
    # Larger hosts do not help slices that want more instances than there are nodes.
    is_largest = max(wants.values()) > max(now, most)
    wants["slices"] = max(wanted.values(), default=0)
    holds = {code: nodes > now for code, nodes in wants.items()}
    holds["heap_high"] = round(heap - 0.8 * count, 9) > 0
    more, fewer = fitting(max(wants.values())), min(now - 1 - now % 2, most)
    can_shrink = (
        not any(holds.values())
        and count == now
        and fewer >= max(least, needed, wants["slices"])
        and (now > most or carried[now] < 0.3)
        and heap / fewer < 0.8
    )
    findings = [finding for load in loads for finding in _of_member(load, profile, now)]
    findings += history.findings() if history else []
    # A full heap also keeps the processors busy, so it comes before more nodes.
    lacks_heap = bool(history and not history.fits) or (holds["heap_high"] and more <= now)
    action = HOLD
    nodes = fitting(now)
    sentence = ""
    if degraded:
        text = "The cluster is not healthy. Fix this first: %s" % degraded
        findings.insert(0, Finding("degraded", text, level=CRITICAL))
    elif lacks_heap:
        action = UP
        sentence = LARGER_HEAP
    elif can_shrink:
        action, nodes = IN, fewer
    elif measured and more > now:
        action, nodes = OUT, more
    elif measured and (
        is_largest or ("small_host", WARNING) in {(f.code, f.level) for f in findings}
    ):
        action = UP
    holds["even"] = action == OUT and not any(holds.values())
    holds["largest"] = is_largest
    holds["without_one"] = is_overloaded(carried.get(count - 1, 0))
    findings += [replace(reason, level=WARNING) for reason in REASONS if holds[reason.code]]
    formula = (
        "n = ceil(sum of cpu / 0.7) = ceil(%.2f / 0.7) = %d, rounded up to odd, at least %d,"
        " at most %d: %d"
    )
    return {
        "action": action,
        "level": max((f.level for f in findings), key=LEVELS.index, default=OK),
        "now": now,
        "nodes": nodes,
        "cpu": round(carried[count], 4) if measured else None,
        "carried": [{"nodes": k, "cpu": round(cpu, 4)} for k, cpu in carried.items()],
        "formula": formula % (total, needed, least, most, fitting(needed)) if measured else "",
        "findings": [f.as_data("code", "level", "node", "sentence") for f in findings],
        "sentence": (sentence or SENTENCES[action]) % {"now": now, "nodes": nodes},
    }


def _of_member(load: Load, profile: str, count: int) -> Iterator[Finding]:
    """A member that was not measured or is too busy, and a host that is too small or busy."""
    node, machine = load.node, load.machine
    if load.trouble:
        text = "%s was not measured, so its load is unknown: %s" % (node, load.trouble)
        yield Finding("not_measured", text, node=node, level=WARNING)
    else:
        for what, name, value in (("cpu", "processors", load.cpu), ("heap", "heap", load.heap)):
            warning, critical = THRESHOLDS[what + ".usage"]
            limit, level = (critical, CRITICAL) if (value or 0) > critical else (warning, WARNING)
            if value and value > limit:
                text = "%s uses %.0f %% of its %s, more than %.0f %%."
                text %= (node, 100 * value, name, 100 * limit)
                yield Finding(what + "_high", text, node=node, level=level)
    if machine is None:
        return
    row, heap = profile or usual_profile(count), (load.heap_max or 0) / 2**20
    cores, memory, _most = PROFILES[row]
    if machine.cores < cores or machine.memory_mb < memory * 1024 * MEMORY_SHARE:
        text = "The host of %s has less than the profile %s needs: %d cores and %d GB of memory."
        # Without aether_profile, it is only a remark.
        level = WARNING if profile else OK
        yield Finding("small_host", text % (node, row, cores, memory), node=node, level=level)
    if heap > machine.memory_mb * HEAP_WARNING_SHARE:
        text = (
            "The heap of %s may use %d of the %d MB of its host, and the JVM needs more than its"
            " heap. Set a smaller aether_heap, or add memory." % (node, heap, machine.memory_mb)
        )
        level = CRITICAL if heap >= machine.memory_mb else WARNING
        yield Finding("heap_memory", text, node=node, level=level)
    if machine.load > machine.cores and not load.trouble:
        text = "The load average of the host of %s is higher than its number of cores." % node
        yield Finding("load", text, node=node, level=OK)
