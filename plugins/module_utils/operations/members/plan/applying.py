# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which change brings the members to what the variables say, and in which order a play may roll."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from itertools import groupby

from ....cluster.look import Look
from ....cluster.members.host import Host
from ....cluster.members.plan import Step
from ....cluster.quorum import majority
from .comparison import needs_restart
from .hosts import is_outdated


def change_for(hosts: Sequence[Host], removes: bool) -> str:
    """Choose the most urgent change. Its plan names the differences that it leaves."""
    if removes:
        return "remove"
    running = [host for host in hosts if host.state.active]
    size = min((len(host.state.peers) for host in running), default=0)
    unseen = [host for host in hosts if not host.is_reached]
    if not running or len(running) + len(unseen) < majority(size):
        return "start"
    if 0 < size < len(hosts):
        return "add"
    if any(map(is_outdated, running)):
        return "upgrade"
    return "restart" if differing(hosts) else "start"


def differing(hosts: Sequence[Host]) -> list[str]:
    """List the running members that a restart would change."""
    return [host.id for host in hosts if needs_restart(host, hosts)]


def in_order(steps: Sequence[Step], look: Look, order: Sequence[str]) -> tuple[Step, ...]:
    """Put neighbouring restarts into ``order``, if each leaves the cluster as it finds it.

    A new cluster forms in that order, as it would with such an inventory.
    """
    if not look.answering and all(step.action == "form" and step.node in order for step in steps):
        starts = sorted(steps, key=lambda step: order.index(step.node))
        nodes = tuple(step.node for step in starts)
        return tuple(
            replace(step, start=replace(step.start, earlier=nodes[:number]))
            for number, step in enumerate(starts)
        )

    def is_free(step: Step) -> bool:
        keeps_peers = look.peer_lists.get(step.node) == set(step.peers)
        is_plain = step.action == "restart" and keeps_peers
        return is_plain and step.node in look.healthy and step.node in order

    ordered: list[Step] = []
    for are_free, neighbours in groupby(steps, is_free):
        if are_free:
            moved = sorted(neighbours, key=lambda step: order.index(step.node))
            ordered += [replace(step, reason=f"{step.node} restarts.") for step in moved]
        else:
            ordered += neighbours
    return tuple(ordered)
