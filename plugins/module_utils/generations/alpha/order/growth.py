# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Lets a busy cluster grow without losing capacity: a new node starts before any member stops.

A node gets in sync without the leader's restart if its peer list lacks the leader (docs/product.md
2). It is then the room for every drain, and restarts last to get the complete list.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from ....cluster.plan import Step
from ....cluster.situation import Situation
from .ordering import Change, after, find_steps, unsafe

FIRST_STEP = (
    "{node} starts first and joins, so that it can take the slices of each member that restarts."
    " Its peer list {peers} lacks the leader for now, which lets it get in sync."
)


class NotFirst(Exception):
    """No new node can start first. The argument says why, as a part of a sentence."""


def lacks_room(cluster: Situation, steps: Sequence[Step]) -> bool:
    """Tell whether these steps would drain a member while a slice runs on all the others."""
    layout = cluster.look.layout
    is_crowded = any(count >= max(2, len(layout.on_duty)) for count in layout.targets.values())
    new_or_drained = [s for s in steps if s.action != "stop" and not _is_repair(cluster, s)]
    grows = any(step.action == "join" for step in new_or_drained)
    return cluster.want.drains and is_crowded and grows and new_or_drained[0].action == "restart"


def with_new_node_first(cluster: Situation, change: Change) -> list[Step]:
    """Order the change so that it begins with a new node. Raises NotFirst."""
    running = cluster.running
    if not cluster.want.new_node_first:
        raise NotFirst("that needs two steps on one host, which only the playbook add_node makes")
    if cluster.look.retired:
        raise NotFirst("the peer lists name retired nodes")
    if any(listed != running.keys() for listed in cluster.lists.values()):
        raise NotFirst("a member is down or out of sync, or the members' peer lists differ")
    leader = cluster.look.leader or ""
    first_follower = min(running.keys() - {leader}, default=leader)
    candidates = [node for node in change.join if node > first_follower]
    if not candidates:
        raise NotFirst(f"no new id sorts after that of a follower, such as {first_follower}")
    first = _first_step(cluster, change, candidates[0], leader)
    later = replace(change, join=tuple(node for node in change.join if node != first.node))
    rest = find_steps(after(running, first), later, min(running))
    if rest is None or unsafe(running, first, leader):
        raise NotFirst("no order that begins with it is safe")
    return [first, *rest]


def _first_step(cluster: Situation, change: Change, node: str, leader: str) -> Step:
    """A large change goes by way of a size in between, and the short list is made from that."""
    joins = sorted(change.join, key=lambda other: other != node)
    usual = find_steps(cluster.running, replace(change, join=tuple(joins)), min(cluster.running))
    complete = usual[0].peers if usual else change.peers
    if len(complete) % 2 == 0:  # the short list would demand a smaller quorum
        raise NotFirst(f"that needs an odd number of members, not {len(complete)}")
    peers = tuple(peer for peer in complete if peer != leader)
    reason = FIRST_STEP.format(node=node, peers=", ".join(peers))
    return Step(node, "join", peers, reason, has_short_list=True)


def _is_repair(cluster: Situation, step: Step) -> bool:
    """Tell whether the step brings back a member that is down or out of sync."""
    is_member = all(step.node in listed for listed in cluster.running.values())
    return is_member and step.node not in cluster.running
