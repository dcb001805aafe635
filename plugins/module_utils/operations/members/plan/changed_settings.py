# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Judges the heap and the ports that the next start of a node changes, as the preflight does.

A setting that stays is not judged: the node runs with it, and a restart may be urgent. But the host
of a node that returns may have changed meanwhile, so all of them are judged there.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace

from ....basics.findings import WARNING, Finding
from ....cluster.load.sizing import heap_finding
from ....cluster.members.host import Host
from ....cluster.members.port_rules import lowest_port, unusable_port
from ....cluster.members.setting_changes import setting_changes
from ....host.system.ports import GOSSIP_OFFSET
from ....host.system.process import management_port_in

MANAGEMENT, APPLICATION = "aether_management_port", "aether_app_http_port"
CLUSTER, KEEPER = "aether_cluster_port", "aether_keeper_port"
HEAP = re.compile(r"(?:-Xmx|-XX:MaxHeapSize=)(\d+)([kmgt]?)", re.I)
INITIAL_HEAP = re.compile(r"(?:-Xms|-XX:(?:Initial|Min)HeapSize=)(\d+)([kmgt]?)", re.I)
MEGABYTES = {"": 2**-20, "k": 2**-10, "m": 1, "g": 2**10, "t": 2**20}


def unfit_settings(host: Host) -> list[Finding]:
    """Return findings about the node, whose name they lack. An error refuses its start."""
    if not (host.is_compared and host.wanted.ports):
        return []
    predicted = [_as_accepted(host, found) for found in (*_of_heap(host), *_of_ports(host))]
    certain = [*_of_initial_heap(host), *_of_reused_port(host)]
    return [replace(found, node=host.id) for found in (*predicted, *certain)]


def _as_accepted(host: Host, finding: Finding) -> Finding:
    """Make a warning of an error that the user accepts, or that the user's tasks may still end."""
    if finding.code in host.settings.accepted or host.settings.runs_tasks_first:
        return replace(finding, level=WARNING)
    return finding


def _is_returning(host: Host) -> bool:
    """Tell whether the node is down, or has just crashed, and its launcher is to start it again."""
    state = host.state
    is_down = not state.active or bool(state.crashes)
    return state.has_launcher and is_down and not state.foreign


def _heaps(arguments: Sequence[str], pattern: re.Pattern[str] = HEAP) -> list[tuple[str, float]]:
    """List the arguments that set the heap, with its size in MB. Java takes the last one."""
    matches = filter(None, map(pattern.fullmatch, arguments))
    return [(match[0], int(match[1]) * MEGABYTES[match[2].lower()]) for match in matches]


def _of_heap(host: Host) -> Iterator[Finding]:
    wanted = _heaps(host.wanted.arguments)
    memory_mb = host.state.machine.get("memory_mb")
    if not (wanted and memory_mb):
        return
    argument, size = wanted[-1]
    if len(wanted) > 1:
        setting = f"{argument} in aether_java_options"
    else:
        setting = f"aether_heap {argument.removeprefix('-Xmx')}"
    finding = heap_finding(setting, size, memory_mb)
    if finding and (_is_returning(host) or _heap_may_grow(host, size)):
        yield finding


def _of_initial_heap(host: Host) -> Iterator[Finding]:
    """Find a heap that would begin above its maximum. Java does not start then."""
    initial = _heaps(host.wanted.arguments, INITIAL_HEAP)
    largest = _heaps(host.wanted.arguments)
    if initial and largest and initial[-1][1] > largest[-1][1]:
        yield Finding(
            "heap",
            f"{initial[-1][0]} in aether_java_options is more than the heap of {largest[-1][1]:.0f}"
            " MB, so Java would not start. Lower that option, or raise aether_heap.",
        )


def _heap_may_grow(host: Host, size: float) -> bool:
    """Of a node that is down, it is only known whether the heap changes."""
    if running := _heaps(host.state.command):
        return size > running[-1][1]
    changes = setting_changes(host, host.wanted.setting_digests)
    return not {"-Xmx", "-XX:MaxHeapSize"}.isdisjoint([*changes.changed, *changes.added])


def _ports_to_open(host: Host) -> Iterator[tuple[str, str, int]]:
    """Yield each port that the node does not have yet: how a sentence begins, protocol, number."""
    for variable, protocol in ((MANAGEMENT, "tcp"), (APPLICATION, "tcp"), (CLUSTER, "udp")):
        port = host.wanted.ports[variable]
        is_changed = host.state.configured_ports.get(variable, port) != port
        if not (is_changed or _is_returning(host)):
            continue
        verb = "changes to" if is_changed else "is"
        yield f"{variable} {verb}", protocol, port
        if variable == CLUSTER:
            gossip = f"the gossip port ({CLUSTER} + {GOSSIP_OFFSET})"
            yield f"{gossip} {verb}", protocol, port + GOSSIP_OFFSET


def _of_ports(host: Host) -> Iterator[Finding]:
    state = host.state
    keeper_port = state.configured_ports.get(KEEPER)
    keeper_moves = keeper_port != host.wanted.ports[KEEPER]
    lowest = lowest_port(state.unprivileged_port_start, state.drop_ins)
    for opening, protocol, port in _ports_to_open(host):
        is_freed = keeper_moves and port == keeper_port
        is_taken = port in state.ports_of_others.get(protocol, ()) and not is_freed
        holder = "another process, which preflight names" if is_taken else ""
        subject = f"{opening} {port}/{protocol}, but that port"
        yield from unusable_port(subject, port, holder, lowest)


def _of_reused_port(host: Host) -> Iterator[Finding]:
    """Find another use of the previous management port, which a run asks first until it ends."""
    ports = host.wanted.ports
    previous = management_port_in(host.state.command) or host.state.configured_ports.get(MANAGEMENT)
    if previous == ports[MANAGEMENT] or host.state.foreign:
        return
    successors = [APPLICATION, KEEPER] if host.settings.keeps_states else [APPLICATION]
    for variable in (variable for variable in successors if ports[variable] == previous):
        yield Finding(
            "port_taken",
            f"{variable} gets {previous}, which is still the management port. The playbook would"
            " send its requests there, with the API key. So this change takes two runs: first"
            f" change only {MANAGEMENT}, to a port that is free, and then {variable}.",
        )
