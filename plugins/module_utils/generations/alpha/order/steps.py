# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a step needs on the builds of April: its peer list, and what a restart may disturb."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from ....cluster.host import Host
from ....cluster.look import Look
from ....cluster.placement import wanted_numbers
from ....cluster.plan import Step
from ....operations.members.hosts import disk_lists
from ..dialect.runbook import runbook


def with_peer_lists(
    steps: Sequence[Step], look: Look, hosts: Sequence[Host], replaced: str
) -> Iterator[Step]:
    by_id, lists = {h.id: h for h in hosts}, disk_lists(hosts, replaced)
    for step in steps:
        listed = [by_id[i] for i in step.peers if i in by_id]
        if look.api == runbook.NAME:
            entries = [h.socket for h in listed if h.id != step.node]
        else:
            entries = [h.peer for h in listed]
        numbers = wanted_numbers(look)
        yield replace(step, entries=tuple(entries), disk_lists=dict(lists), numbers=numbers)
        if lists:
            lists[step.node] = list(step.peers)
