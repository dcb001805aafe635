# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Members may stay connected to dead nodes for good, when the majority died (docs/product.md 2)."""

from __future__ import annotations

import time
from collections.abc import Collection
from dataclasses import replace

from ...api.client import EndpointTrouble
from ...cluster.look import Look
from ..session import Session

# The leader asks each node for its load every second.
SILENT_AFTER = 5.0


def without_dead(session: Session, look: Look, declared: Collection[str]) -> Look:
    """The look without connections to nodes that were declared dead, and send nothing any more.

    The used heap of a node that runs changes all the time.
    """
    views, answering = look.views, look.answering
    leader = next((view.id for view in answering if view.leader == view.id), None)
    if leader is None or not any(view.peers.intersection(declared) for view in answering):
        return look
    member = session.endpoint_of(leader)
    try:
        before = session.dialect.metrics(session.client, member)
        time.sleep(SILENT_AFTER)
        changed = {
            now["node"]
            for now in session.dialect.metrics(session.client, member)
            if now not in before
        }
    except EndpointTrouble:
        return look
    if not changed - {leader, *declared}:  # the leader hears no other member either
        return look
    views = tuple(replace(v, peers=v.peers - (set(declared) - changed)) for v in views)
    return replace(look, views=views)
