# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Makes systemctl wait: for the gate before a stop, and for the member's return after a start.

systemd cannot refuse a stop. So each wait ends, and says what it has not got.
"""

from __future__ import annotations

import time
from pathlib import Path

from aether.cluster.members.launch_rules import has_seat
from aether.host.system.notifying import notify

from .node import Node, say

# Seconds
PAUSE = 0.5
TURN_WITHIN = 150.0
RETURN_WITHIN = 300.0
MORE_TIME = "EXTEND_TIMEOUT_USEC=20000000"


def wait_for_turn(node: Node, mark: Path) -> None:
    """The mark asks the keeper for the turn. A playbook has passed the gate, and holds the node."""
    if node.files.is_held():
        return
    mark.write_text(node.id, encoding="utf-8")
    deadline = time.monotonic() + TURN_WITHIN
    said = ""
    while node.runs():
        notify(MORE_TIME)
        verdict = node.verdict()
        if not (verdict and verdict.node_id == node.id and verdict.answers):
            return  # nobody judges this process
        if verdict.may_end:
            return
        if not verdict.will_pass or time.monotonic() > deadline:
            say(f"{node.id} stops, although that is not safe. {verdict.obstacle}")
            return
        if verdict.obstacle and verdict.obstacle != said:
            said = verdict.obstacle
            say(f"{node.id} does not stop yet. {said}")
        time.sleep(PAUSE)


def wait_for_return(node: Node, mark: Path) -> None:
    """After a stop by hand, wait for the seat, and for the copies if the keeper tells of them."""
    if not mark.exists():
        return
    mark.unlink()
    deadline = time.monotonic() + RETURN_WITHIN
    while node.runs() and not _is_back(node):
        if time.monotonic() > deadline:
            say(f"{node.id} still lacks its seat or its copies. Run status.")
            return
        time.sleep(2 * PAUSE)


def _is_back(node: Node) -> bool:
    verdict = node.verdict()
    if verdict is None:
        return has_seat(node.id, node.reports())
    return verdict.node_id == node.id and verdict.is_whole
