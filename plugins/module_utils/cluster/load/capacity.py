# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Advises whether a cluster needs more, fewer or larger nodes.

The rules are from the runbook ("When to Scale"): scale out if processors are above 70 %, if latency
rises, or if slices need more nodes. Scale in below 30 %, if the remaining nodes stay below 70 %.
Use free members first, then add nodes, then use larger ones. More nodes free no heap.
"""

from __future__ import annotations

import math
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from statistics import fmean
from typing import Any

from ...basics.findings import WARNING, Finding, Opening, about
from ..members.launch_rules import SIZES
from .member_load import BUSY, IDLE, THRESHOLDS, Load, is_overloaded, overload
from .sizing import HEAP_WARNING_SHARE, MEMORY_SHARE, PROFILES, profile_in_words, usual_profile
from .slice_load import SliceLoad, busy_slices

OK, CRITICAL = "ok", "critical"
LEVELS = (OK, WARNING, CRITICAL)
OUT, IN, HOLD, UP = "scale_out", "scale_in", "hold", "size_up"
SCALE_SLICE = "scale_slices -e aether_artifact={} -e aether_instances={}"
ADD_NODE = "add_node"
REMOVE_NODE = "remove_node -e aether_remove={}"
NOT_MEASURED = Opening(
    "{names} was not measured, so its load is unknown:",
    "{names} were not measured, so their load is unknown:",
)
HOST, HEAP = Opening("The host of {names}"), Opening("The heap of {names}")
REASONS = (
    Finding("cpu_high", "The nodes use more than 70 % of their processors on average."),
    Finding("heap_high", "The nodes use more than 80 % of their heaps on average."),
    Finding("slices", "A slice wants more instances than there are nodes. Each node runs one."),
    Finding("few", "Production needs at least 3 nodes."),
    Finding("even", "An even number of members can lose no more of them than one less can."),
    Finding("largest", "The load needs more nodes than a cluster can have. Use larger hosts."),
    Finding(
        "without_one", "If one node is lost, the others use more than 90 % of their processors."
    ),
)


@dataclass(frozen=True)
class Decision:
    action: str
    nodes: int
    sentence: str
    instances: Mapping[str, int] = field(default_factory=dict)  # by artifact
    plays: Sequence[str] = ()  # with their arguments, in the order to run them


def advise(
    loads: Sequence[Load],
    profile: str,
    wanted: Mapping[str, int],
    degraded: str,
    slices: Sequence[SliceLoad] = (),
) -> tuple[dict[str, Any], list[Finding]]:
    """Return the result ``advice`` of aether_capacity_info, and its findings.

    ``loads``: one for every member.
    ``profile``: aether_profile, or empty. ``wanted``: artifact -> instances. ``degraded``: why the
    cluster is not healthy, else empty. Then no scaling is advised, nor if no member was measured.
    """
    now = len(loads)
    least = min(SIZES)
    most = max(SIZES)

    def fitting(count: int) -> int:
        """The next odd number that a cluster may have."""
        return min(max(count + 1 - count % 2, least), most)

    measured = [load for load in loads if not load.trouble]
    count, total = len(measured), round(sum(load.cpu or 0.0 for load in measured), 9)
    needed = math.ceil(round(total / BUSY, 9))
    heaps = [load.heap for load in measured if load.heap is not None]
    carried = {k: total / k for k in (count - 1, count, count + 2) if k > 0 and count}
    busy = busy_slices(slices, loads)
    on_free_members = _more_instances(busy)
    slow = list(_of_latency(busy, measured))
    # The number of nodes that each reason asks for.
    wants = {
        "cpu_high": needed,
        "few": least,
        "latency": now + 1 if slow and not on_free_members else now,
    }
    # Larger hosts do not help slices that want more instances than there are nodes.
    is_largest = max(wants.values()) > max(now, most)
    wants["slices"] = max(wanted.values(), default=0)
    holds = {code: nodes > now for code, nodes in wants.items()}
    holds["heap_high"] = bool(heaps) and round(fmean(heaps), 9) > THRESHOLDS["heap.usage"][0]
    more, fewer = fitting(max(wants.values())), min(now - 1 - now % 2, most)
    can_shrink = (
        not any(holds.values())
        and count == now
        and fewer >= max(least, wants["slices"])
        and round(total / fewer, 9) < BUSY
        and (now > most or carried[now] < IDLE)
        and not any(load.is_busy for load in loads)
        and not overload(loads, [load.node for load in loads[fewer:]], restarting=True)
    )
    findings = [finding for load in loads for finding in _of_member(load, profile, now)]
    findings += slow
    has_small_hosts = ("small_host", WARNING) in {(f.code, f.level) for f in findings}
    is_uneven = any(load.is_busy for load in loads) and any(load.is_idle for load in loads)
    same = fitting(now)
    decision = Decision(HOLD, same, f"Hold: {now} nodes.")
    if degraded:
        text = "The cluster is not healthy. Fix this first: %s" % degraded
        findings.insert(0, Finding("degraded", text, level=CRITICAL))
    elif on_free_members:
        decision = _use_free_members(on_free_members, same)
    elif holds["heap_high"] and more <= now:
        decision = Decision(UP, same, f"Size up: give the {now} nodes a larger aether_heap.")
    elif can_shrink:
        removal = REMOVE_NODE.format(",".join(load.node for load in loads[fewer:]))
        decision = Decision(IN, fewer, f"Scale in, from {now} to {fewer} nodes.", plays=[removal])
    elif measured and more > now:
        decision = _add_nodes(busy, now, more)
    elif measured and (is_largest or has_small_hosts):
        decision = Decision(UP, same, f"Size up: use larger hosts for the {now} nodes.")
    elif is_uneven:
        decision = _spread_load(loads, same)
    holds["even"] = ADD_NODE in decision.plays and not any(holds.values())
    holds["largest"] = is_largest
    holds["without_one"] = is_overloaded(carried.get(count - 1, 0))
    findings += [replace(reason, level=WARNING) for reason in REASONS if holds[reason.code]]
    formula = (
        "n = ceil(sum of cpu / 0.7) = ceil(%.2f / 0.7) = %d, rounded up to odd, at least %d,"
        " at most %d: %d"
    )
    advice = {
        "action": decision.action,
        "level": max((f.level for f in findings), key=LEVELS.index, default=OK),
        "now": now,
        "nodes": decision.nodes,
        "instances": dict(decision.instances),
        "plays": list(decision.plays),
        "cpu": round(carried[count], 4) if measured else None,
        "carried": [{"nodes": k, "cpu": round(cpu, 4)} for k, cpu in carried.items()],
        "formula": formula % (total, needed, least, most, fitting(needed)) if measured else "",
        "findings": [one.as_data("code", "level", "node", "sentence") for one in findings],
        "sentence": decision.sentence,
    }
    return advice, findings


def _more_instances(busy: Sequence[SliceLoad], new_nodes: int = 0) -> dict[str, int]:
    """Count the instances for each busy slice that has room for more."""
    counts = {}
    for one in busy:
        count = one.instances_within(len(one.hosts) + len(one.free) + new_nodes)
        if count > one.instances:
            counts[one.artifact] = count
    return counts


def _use_free_members(counts: Mapping[str, int], nodes: int) -> Decision:
    raised = ", ".join(f"{artifact} to {count} instances" for artifact, count in counts.items())
    plays = [SCALE_SLICE.format(*entry) for entry in counts.items()]
    return Decision(OUT, nodes, f"Scale out on the free members: raise {raised}.", counts, plays)


def _add_nodes(busy: Sequence[SliceLoad], now: int, nodes: int) -> Decision:
    counts = _more_instances(busy, nodes - now)
    plays = [ADD_NODE, *(SCALE_SLICE.format(*entry) for entry in counts.items())]
    return Decision(OUT, nodes, f"Scale out, from {now} to {nodes} nodes.", counts, plays)


def _spread_load(loads: Sequence[Load], nodes: int) -> Decision:
    busy = ", ".join(load.node for load in loads if load.is_busy)
    idle = ", ".join(load.node for load in loads if load.is_idle)
    sentence = (
        f"Spread the load from {busy} to {idle}: check that these run the same slices, and that the"
        " load balancer uses them. If the work cannot be shared, use larger hosts."
    )
    return Decision(UP, nodes, sentence)


def _of_latency(slices: Sequence[SliceLoad], loads: Sequence[Load]) -> Iterator[Finding]:
    """Report slow slices, and what else than processors they may wait for."""
    busy_members = {load.node for load in loads if load.is_busy}
    for one in slices:
        finding = one.latency_finding()
        if finding and busy_members.isdisjoint(one.hosts):
            sentence = (
                f"{finding.sentence} Its nodes do not exhaust their processors, so also check the"
                " database and other services that it calls. More instances do not speed those up."
            )
            yield replace(finding, problem=sentence)
        elif finding:
            yield finding


def _of_member(load: Load, profile: str, count: int) -> Iterator[Finding]:
    """A member that was not measured or is too busy, and a host that is too small or busy."""
    node, machine = load.node, load.machine
    if load.trouble:
        yield replace(load.trouble.of(node, NOT_MEASURED), code="not_measured", level=WARNING)
    else:
        for what, name, value in (("cpu", "processors", load.cpu), ("heap", "heap", load.heap)):
            warning, critical = THRESHOLDS[what + ".usage"]
            limit, level = (critical, CRITICAL) if (value or 0) > critical else (warning, WARNING)
            if value and value > limit:
                text = f"uses {100 * value:.0f} % of its {name}, more than {100 * limit:.0f} %."
                yield about(node, what + "_high", text, node=node, level=level)
    if machine is None:
        return
    row, heap = profile or usual_profile(count), (load.heap_max or 0) / 2**20
    cores, memory, _most = PROFILES[row]
    if machine.cores < cores or machine.memory_mb < memory * 1024 * MEMORY_SHARE:
        text = "has less than %s needs: %d cores and %d GB of memory."
        text %= (profile_in_words(profile, count), cores, memory)
        # Without aether_profile, it is only a remark.
        level = WARNING if profile else OK
        yield about(node, "small_host", text, HOST, node=node, level=level)
    if heap > machine.memory_mb * HEAP_WARNING_SHARE:
        text = (
            "may use %d of the %d MB of its host, and the JVM needs more than its heap. Set a"
            " smaller aether_heap, or add memory." % (heap, machine.memory_mb)
        )
        level = CRITICAL if heap >= machine.memory_mb else WARNING
        yield about(node, "heap_memory", text, HEAP, node=node, level=level)
    if load.trouble:
        return
    if (load.host_cpu or 0.0) > BUSY and load.other_cpu > IDLE:
        text = (
            "shares busy processors with other processes. Find them with top, and move them or the"
            " node. More nodes on such hosts do not help."
        )
        yield about(node, "host_busy", text, node=node, level=WARNING)
    elif machine.load > machine.cores and not machine.cpu_limit:
        opening = Opening("The load average of the host of {names}")
        yield about(
            node, "load", "is higher than its number of cores.", opening, node=node, level=OK
        )
