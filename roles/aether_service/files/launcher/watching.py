# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Watches a node for as long as it runs, and ends it if only a new process helps."""

from __future__ import annotations

import time
from contextlib import suppress

from aether.cluster.members import launch_rules as rules
from aether.host.installed.copy_logs import damaged_copies

from .node import Node, say
from .reforming import complete_cluster

# Seconds
PAUSE = 0.5
LONG_PAUSE = 3.0
ASK_KEEPER_EVERY = 2.0


def watch(node: Node) -> None:
    if await_seat(node):
        watch_member(node)


def await_seat(node: Node) -> bool:
    """End the node unless it gets a seat in time. A playbook looks after its own founders."""
    history = node.history
    deadline = time.monotonic() + rules.SEAT_WITHIN
    alone_since = time.monotonic()
    while not rules.has_seat(node.id, reports := node.reports()):
        if not rules.is_alone(node.id, reports) or history.has_founded:
            alone_since = time.monotonic()
        if time.monotonic() - alone_since > rules.ALONE_FOR:
            node.end(f"The cluster has halted before {node.id} got a seat, so it is ended.")
            return False
        if time.monotonic() > deadline and not history.is_supervised:
            node.end(f"{node.id} has no seat after {rules.SEAT_WITHIN:.0f} s, and is ended.")
            return False
        time.sleep(PAUSE if time.monotonic() < deadline else LONG_PAUSE)
    with suppress(OSError):  # a full disk must not end the watch
        history.note_seat()
    say(f"{node.id} has its seat.")
    if history.has_founded and not history.is_supervised:
        complete_cluster(node.name, node.members, node.files.members())
    return True


def watch_member(node: Node) -> None:
    """Return when the node was ended. The majority is checked last, and by its own answers."""
    history = node.history
    young_until = time.monotonic() + rules.YOUNG_FOR
    asked_at = float("-inf")
    while True:
        is_young = time.monotonic() < young_until
        is_young_joiner = is_young and not history.has_founded
        reason = _damage(node) if is_young_joiner else ""
        if not reason and time.monotonic() - asked_at >= ASK_KEEPER_EVERY:
            asked_at = time.monotonic()
            reason = _cure(node)
        if reason and rules.survives_end_of(node.id, node.reports()):
            node.end(reason)
            return
        if history.failures and not is_young:
            with suppress(OSError):
                history.forget_failures()
        time.sleep(PAUSE if is_young_joiner else ASK_KEEPER_EVERY)


def _damage(node: Node) -> str:
    """A joiner may own the partition sooner than it could get the turn."""
    damaged = ", ".join(damaged_copies(str(node.history.folder), node.id))
    return f"{node.id} has a damaged copy of {damaged}, and is ended." if damaged else ""


def _cure(node: Node) -> str:
    verdict = node.verdict()
    if not (verdict and verdict.node_id == node.id and verdict.may_end and verdict.faults):
        return ""
    if node.files.is_held():
        return ""
    return f"{' '.join(verdict.faults.values())} So {node.id} is ended."
