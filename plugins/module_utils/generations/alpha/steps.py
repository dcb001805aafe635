# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a step needs on the builds of April: its peer list, and what a restart may disturb."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field

from ...cluster import plan as plans
from ...cluster.host import Host
from ...cluster.look import Look
from ...cluster.placement import wanted_numbers
from ...operations.members.hosts import disk_lists
from .runbook import runbook


@dataclass(frozen=True)
class Step(plans.Step):
    """``disk_lists``: the peer list of each member before this step, for an API that shows none.

    ``numbers``: wanted instances and minimum of each slice before the first step.

    Role aether_step adds ``graceful``, with the ``mark`` and the ``timeout`` of a drain,
    and ``reboot``: a step with one has two tasks, ``before`` and ``after`` it.
    ``has_jars``: the plan has just found the JARs of all slices on this host.
    """

    disk_lists: Mapping[str, list[str]] = field(default_factory=dict, hash=False)
    numbers: Mapping[str, list[int]] = field(default_factory=dict, hash=False)
    graceful: Mapping[str, str] = field(default_factory=dict, hash=False)
    reboot: str = ""
    has_jars: bool = False


def with_peer_lists(
    steps: Sequence[plans.Step], look: Look, hosts: Sequence[Host], replaced: str
) -> Iterator[Step]:
    by_id, lists = {h.id: h for h in hosts}, disk_lists(hosts, replaced)
    for step in steps:
        listed = [by_id[i] for i in step.peers if i in by_id]
        if look.api == runbook.NAME:
            entries = [h.socket for h in listed if h.id != step.node]
        else:
            entries = [h.peer for h in listed]
        more = {"entries": entries, "disk_lists": dict(lists), "numbers": wanted_numbers(look)}
        yield Step.from_data({**step.as_data(), **more})
        if lists:
            lists[step.node] = list(step.peers)
