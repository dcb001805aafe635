# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keeps the members that leave connected until they stop (docs/product.md 2).

A member that restarts with the shorter peer list finds them only by the address in their lifecycle
entries. A drain erases that address, and only a restart writes it again.
"""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace

from ....cluster.look import Look
from ....cluster.membership import unseen_by
from ....cluster.model import ON_DUTY
from ....cluster.plan import Step
from ....cluster.quorum import needed
from ....cluster.situation import Lists, Situation
from ....operations.session import Session
from ....operations.via_leader import ask_members
from ..dialect.api import v1
from ..dialect.clock import read_clock
from .ordering import Change, after, find_steps, unsafe

ON_DUTY_WITHIN = 30.0  # seconds after its start; an entry that is newer comes from the API


def once_drained(session: Session, look: Look, members: Collection[str]) -> list[str]:
    """Find those that were drained since their start, also if they are on duty again.

    No answer shows the address. Only the member that got the request has an event of it, until
    it restarts, so the age of the entry counts, too. A wrong guess costs one restart.
    """
    views = [view for view in look.answering if view.id in members and view.id in view.lifecycle]
    if not views:
        return []
    answers, _silent = ask_members(session, look.with_state, v1.lifecycle_requests)
    clocks, _silent = ask_members(session, [view.id for view in views], read_clock)
    drained = []
    for view in views:
        written_at = view.lifecycle_at.get(view.id, 0.0)
        started_at = clocks.get(view.id, 0) - (view.uptime or 0)
        requested_at = max((told.get(view.id, 0.0) for told in answers.values()), default=0.0)
        is_from_api = requested_at >= written_at or written_at > started_at + ON_DUTY_WITHIN
        if is_from_api or view.lifecycle[view.id] != ON_DUTY:
            drained.append(view.id)
    return drained


def leaving_during(look: Look, step: Step) -> list[str]:
    """List the other members that run, and that the step's peer list lacks.

    None with the runbook's API, where only peer lists make connections.
    """
    if step.has_short_list:  # it lacks the leader, which stays
        return []
    running = [view.id for view in look.views_with_state if view.has_lifecycle and view.ready]
    return [i for i in running if step.peers and i not in (step.node, *step.peers)]


def found_by_address(look: Look) -> set[str]:
    """Find the nodes that a member dials although its peer list lacks them. Do not drain those."""
    lists = look.peer_lists
    return {
        node for node in lists for i, listed in lists.items() if i < node and node not in listed
    }


def dialled_by(staying: Collection[str], leaving: Collection[str]) -> set[str]:
    """Find the members that need their address until they stop. Do not drain those in a step.

    One whose id is lower than all that stay dials these by itself. That is usually the leader.
    """
    return {node for node in leaving if any(other < node for other in staying)}


def connected_steps(cluster: Situation, change: Change, leader: str) -> list[Step] | None:
    """Find a safe order in which no member that leaves is cut off. None if there is none.

    Such a member stops first where that costs no margin. Otherwise it restarts first.
    """
    running = cluster.running
    change = _with_turns(cluster, change, leader)
    steps = find_steps(running, change, leader)
    if steps is None:
        return None
    stops: list[Step] = []
    for node in change.stop:
        if not _would_be_cut_off(cluster, node, steps):
            continue
        stop = Step(node, "stop", change.peers)
        if unsafe(running, stop, leader):
            continue
        rest = replace(change, stop=tuple(i for i in change.stop if i != node))
        later = find_steps(after(running, stop), rest, leader)
        if later is not None and _margin(running, [stop, *later]) >= _margin(running, steps):
            stops.append(stop)
            running = after(running, stop)
            change = rest
            steps = later
    restarts = [_restart(cluster, i) for i in change.stop if _would_be_cut_off(cluster, i, steps)]
    if any(unsafe(cluster.running, restart, leader) for restart in restarts):
        return None
    return [*restarts, *stops, *steps]


def _with_turns(cluster: Situation, change: Change, leader: str) -> Change:
    """Order a removal for the sake of the slices, where the quorum allows that.

    A leader that returns can remove the instances of members that its list lacks, so these stop
    before. Of the others, the emptiest goes first, and then takes the instances of the next.
    """
    layout = cluster.look.layout
    if not (change.stop and layout.targets) or change.new(cluster.running):
        return change
    if cluster.want.must_drain and max(layout.targets.values()) >= len(change.peers):
        return change  # only a member that leaves has room for the leader's instances
    highest_first = sorted(change.peers, reverse=True)  # a lower count tends to empty those
    turns = sorted(highest_first, key=lambda member: len(layout.on(member)))
    preferred = replace(change, turns=tuple(turns))
    return preferred if find_steps(cluster.running, preferred, leader) else change


def _would_be_cut_off(cluster: Situation, node: str, steps: Sequence[Step]) -> bool:
    """Tell whether it would lack a connection before its own first step."""
    own_turn = [step.node for step in steps].index(node)
    starts = [step for step in steps[:own_turn] if step.action != "stop"]
    if starts and unseen_by(cluster.look, node):
        return True
    # It dials higher ids by itself.
    must_be_found = any(step.node < node and node not in step.peers for step in starts)
    return must_be_found and node in cluster.want.once_drained


def _restart(cluster: Situation, node: str) -> Step:
    """Build a restart with the peer list that the member has."""
    listed = (*cluster.look.ids, *cluster.look.retired)
    return Step(node, "restart", tuple(i for i in listed if i in cluster.running[node]))


def _margin(running: Lists, steps: Sequence[Step]) -> int:
    """Count the members that may fail at the worst moment of these steps."""
    margins = []
    for step in steps:
        others = [peers for i, peers in running.items() if i != step.node]
        margins.append(len(others) - max(map(needed, others)))
        running = after(running, step)
    return min(margins)
