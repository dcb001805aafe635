# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Findings about members that a drain has taken off duty, and about the counts that it has lowered.

No playbook ends a drain that the user holds, except by a restart. So the command is a single task.
"""

from __future__ import annotations

import shlex
from collections.abc import Sequence
from dataclasses import replace

from ...basics.findings import Finding
from ...cluster.look import Look
from ...cluster.members.host import Host
from ...cluster.model import DECOMMISSIONED, DRAINING

END_IT = "When its maintenance is over, end the drain of {}, which also restores lowered counts:"


def mark_drained(found: Sequence[Finding], look: Look) -> list[Finding]:
    """Tell drained members from others that are not on duty, where a drain can be undone."""
    off_duty = [m.id for m in look.members.values() if m.state in (DRAINING, DECOMMISSIONED)]
    return [
        replace(entry, code="drained")
        if entry.code == "not_on_duty" and entry.node in off_duty
        else entry
        for entry in found
    ]


def with_ends_of_drains(
    found: Sequence[Finding], hosts: Sequence[Host], command: str
) -> list[Finding]:
    """Add the task that ends each drain. It also ends the findings ``lowered``, so they come first.

    ``command``: the text before the name of a playbook.
    """
    if not any(entry.code == "drained" for entry in found):
        return list(found)
    host_names = {host.id: host.host for host in hosts}
    advised = [replace(entry, code="drained") for entry in found if entry.code == "lowered"]
    for entry in found:
        if entry.code == "drained":
            node = str(entry.node)
            task = _task_that_ends(node, host_names.get(node, node), command)
            advised.append(replace(entry, remedy=END_IT.format(node), commands=(task,)))
        elif entry.code != "lowered":
            advised.append(entry)
    return advised


def _task_that_ends(node: str, host: str, command: str) -> str:
    _program, *options = shlex.split(command) or [""]
    module = ["-m", "pragmatica.aether.aether_drain", "-a", f"name={node} state=active"]
    return shlex.join(["ansible", host, *options, *module])
