# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Asks the members' hosts which copies are damaged. Their files show at once what no request does.

A copy about which no host tells is left to the watch over time in copy_reading.py.
"""

from __future__ import annotations

from contextvars import copy_context
from dataclasses import asdict, replace

from ...cluster.data.copies import AT_RISK, DAMAGED, Copies, Copy, Partition
from ...host.disk import Disk
from ...host.system.threads import ask_at_once
from ..session import Session

PATIENCE = 20.0  # seconds for the visits


class CopyProofs:
    """Remembers what the hosts have shown. The history of a log neither comes later, nor goes."""

    def __init__(self, session: Session):
        self._session = session
        self._has_history: dict[tuple[str, str], bool] = {}  # by node id and partition
        self._silent: set[str] = set()  # ids whose hosts tell nothing

    def judged(self, copies: Copies) -> Copies:
        """Return the copies, of which those that a host knows are proven or damaged."""
        unknown = {
            copy.node_id: copy.member
            for partition in copies.partitions
            for copy in partition.copies
            if copy.offset >= 0 and _key(partition, copy) not in self._has_history
            if copy.node_id not in self._silent
        }
        self._visit(unknown)
        partitions = [
            replace(partition, copies=tuple(self._judged(partition, c) for c in partition.copies))
            for partition in copies.partitions
        ]
        return replace(copies, partitions=tuple(partitions))

    def _judged(self, partition: Partition, copy: Copy) -> Copy:
        has_history = self._has_history.get(_key(partition, copy))
        if has_history is None or copy.state == AT_RISK:
            return copy
        return replace(copy, is_proven=True) if has_history else replace(copy, state=DAMAGED)

    def _visit(self, members: dict[str, str]) -> None:
        """``members``: by node id. Only this thread may look for their hosts."""
        host_of = self._session.host_of_member
        hosts = {node_id: host_of(name) for node_id, name in members.items()} if host_of else {}
        of_task = copy_context()

        def read_logs(node_id: str) -> dict[str, bool]:
            host = hosts[node_id]
            if host is None:
                return {}
            disk = asdict(Disk(path="", user="", saved="", data=host.data_dir))
            options = {"disk": disk, "request": "copy_logs", "arguments": {"node_id": node_id}}
            result = of_task.copy().run(host.run, "pragmatica.aether._aether_disk", options)
            return dict(result.get("answer") or {})

        for node_id, logs in zip(hosts, ask_at_once(read_logs, list(hosts), PATIENCE)):
            if not logs:
                self._silent.add(node_id)
            self._has_history.update({(node_id, name): logs[name] for name in logs or ()})


def _key(partition: Partition, copy: Copy) -> tuple[str, str]:
    return copy.node_id, f"{partition.stream}:{partition.number}"
