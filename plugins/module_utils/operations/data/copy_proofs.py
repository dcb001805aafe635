# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Asks the members' hosts which copies are damaged. Their files show at once what no request does.

A copy about which no host tells is left to the watch over time in copy_watch.py.
"""

from __future__ import annotations

from contextvars import copy_context
from dataclasses import asdict, replace

from ...cluster.data.copies import AT_RISK, BEHIND, DAMAGED, Copies, Copy, Partition
from ...cluster.members.verdict import Damage
from ...host.disk import Disk
from ...host.system.threads import ask_at_once
from ..session import Session

PATIENCE = 20.0  # seconds for the visits


class CopyProofs:
    """Remembers what the hosts have shown. The history of a log neither comes later, nor goes."""

    def __init__(self, session: Session):
        self._session = session
        self._has_history: dict[tuple[str, str], bool] = {}  # by node id and partition
        self._answers: dict[str, bool] = {}  # by node id, whether its host shows the files

    def judged(self, copies: Copies, told: Damage) -> Copies:
        """Return the copies, of which those that a host knows are proven or damaged.

        The hosts whose keepers have ``told`` it need no visit.
        """
        unknown = {
            copy.node_id: copy.member
            for partition in copies.partitions
            for copy in partition.copies
            if copy.node_id not in told and self._needs_visit(partition, copy)
        }
        self._visit(unknown)
        partitions = [
            replace(p, copies=tuple(self._judged(p, copy, told) for copy in p.copies))
            for p in copies.partitions
        ]
        return replace(copies, partitions=tuple(partitions))

    def _needs_visit(self, partition: Partition, copy: Copy) -> bool:
        if copy.node_id not in self._answers:
            return copy.offset >= 0 or copy.state == BEHIND
        is_unknown = copy.offset >= 0 and _key(partition, copy) not in self._has_history
        return self._answers[copy.node_id] and is_unknown

    def _judged(self, partition: Partition, copy: Copy, told: Damage) -> Copy:
        has_history = self._has_history.get(_key(partition, copy))
        if copy.node_id in told:
            has_history = partition.identity not in told[copy.node_id]
        if has_history is None and copy.offset < 0 and self._answers.get(copy.node_id):
            has_history = True  # a log without records needs none yet
        if has_history is None or copy.state == AT_RISK:
            return copy
        return replace(copy, is_proven=True, state=copy.state if has_history else DAMAGED)

    def _visit(self, members: dict[str, str]) -> None:
        """``members``: by node id. Only this thread may look for their hosts."""
        host_of = self._session.host_of_member
        hosts = {node_id: host_of(name) for node_id, name in members.items()} if host_of else {}
        of_task = copy_context()

        def read_logs(node_id: str) -> dict[str, bool] | None:
            host = hosts[node_id]
            if host is None:
                return None
            disk = asdict(Disk(path="", user="", saved="", data=host.data_dir))
            options = {"disk": disk, "request": "copy_logs", "arguments": {"node_id": node_id}}
            result = of_task.copy().run(host.run, "pragmatica.aether._aether_disk", options)
            return dict(result["answer"]) if "answer" in result else None

        for node_id, logs in zip(hosts, ask_at_once(read_logs, list(hosts), PATIENCE)):
            self._answers[node_id] = logs is not None
            self._has_history.update({(node_id, name): logs[name] for name in logs or ()})


def _key(partition: Partition, copy: Copy) -> tuple[str, str]:
    return copy.node_id, partition.identity
