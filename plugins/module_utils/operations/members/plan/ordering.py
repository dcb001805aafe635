# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Asks the members, and lets the planner order the steps. Waits while a refusal may pass.

A restart takes over what an earlier run has done that has not come to its end.
"""

from __future__ import annotations

import time
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from itertools import groupby
from typing import NamedTuple

from ....basics.errors import AetherError
from ....basics.findings import Finding
from ....basics.times import seconds_of
from ....basics.waiting import Polled
from ....cluster.look import Look
from ....cluster.members.host import Host
from ....cluster.members.plan import Observed, Plan, Step, Want
from ....cluster.members.planner import plan_members
from ...data.whole_copies import faulty_members
from ...session import Session
from .data_refusals import data_refusals
from .hung_nodes import safe_to_stop, stopped_first
from .old_nodes import running_elsewhere, with_next_leader
from .plan_checks import migrating, silent

# Refusals that often pass -> what the plan waits for.
PASSING = {
    "still_alive": "Waiting for the members to lose their connection to a node that must not run.",
    "no_majority": "Waiting for a healthy majority.",
    "silent": "Waiting for a running node to answer.",
    "hung": "Waiting for a node that hangs to answer.",
    "migrating": "Waiting for a migration to end.",
    "in_between": "Waiting for a running node to become a healthy member, or to halt.",
}
PATIENCE = 30.0  # seconds

# Seconds. The window opens every day, so a restart that is older has been given up.
NOTE_LASTS = 7 * 24 * 3600.0


class Ordered(NamedTuple):
    look: Look
    order: Plan
    refusals: list[Finding]  # of the order, and of the state that the cluster is in
    began: str  # when the restart began; empty for a new one


def find_order(
    session: Session, want: Want, observed: Observed, hosts: Sequence[Host], since: str
) -> Ordered:
    """Return the last look, and the order of the steps by it."""
    polls: list[Ordered] = []
    hung: list[str] = []

    def poll() -> Polled:
        look = session.look()
        hung[:] = [name for name in hung if not look.members[name].answers]
        polls.append(_order(session, look, want, replace(observed, hung=hung), hosts, since))
        awaited = _awaited(polls[-1])
        return not awaited, " ".join(awaited)

    has_passed = session.wait(poll, PATIENCE).met
    if want.change == "start" and not has_passed:  # so a hang is no mere pause
        hung += safe_to_stop(session, hosts, [each.look for each in polls])
        if hung:
            session.wait(poll, PATIENCE)
    return polls[-1]


def _order(
    session: Session, look: Look, want: Want, observed: Observed, hosts: Sequence[Host], since: str
) -> Ordered:
    for stopping in [want.replace] if want.to_fence else observed.hung:
        look = with_next_leader(session, look, stopping)
    began = restart_began(since, hosts, look)
    if want.change == "restart" and not want.differing:
        observed = replace(observed, restarted=restarted_since(began, hosts, look))
    if want.change in ("start", "restart") and look.leader:
        observed = replace(observed, damaged=faulty_members(session, look))
    order = stopped_first(plan_members(look, want, observed), observed.hung)

    stopped = {*observed.hung, *_ended_meanwhile(session, look)}
    running = [host for host in hosts if host.id not in stopped]
    refusals = [*order.refusals, *silent(running, look, order)]
    if order.steps:
        refusals += running_elsewhere(session, look, hosts, want)
        refusals += data_refusals(session, look, order, hosts)
        if want.change not in ("start", "full_restart"):
            refusals += migrating(session)
    return Ordered(look, order, refusals, began)


def _ended_meanwhile(session: Session, look: Look) -> set[str]:
    """Find the nodes that have ended during this task, whatever their hosts have shown before."""
    down = {view.id for view in look.views if view.trouble and view.trouble.kind == "down"}
    return down.intersection(session.places)


def _awaited(ordered: Ordered) -> list[str]:
    """Say what is worth waiting for. Empty if the order is final."""
    codes = {refusal.code for refusal in ordered.refusals}
    awaited = [sentence for code, sentence in PASSING.items() if code in codes]
    may_still_form = all(view.answers and not view.core_nodes for view in ordered.look.views)
    if may_still_form and ordered.order.steps and not ordered.order.restore:
        awaited.append("All nodes run, and may still form their cluster.")
    return awaited


def seconds_since(text: str) -> float:
    """Seconds from a time such as 2026-01-31T12:00:00Z until now; 0 for an empty text."""
    try:
        return max(0.0, time.time() - seconds_of(text)) if text else 0.0
    except ValueError:
        sentence = "aether_since is '%s'. Write a time in UTC such as 2026-01-31T12:00:00Z."
        raise AetherError("bad_input", sentence % text) from None


def restart_began(since: str, hosts: Sequence[Host], look: Look) -> str:
    """Members that have started since then do not restart again. Empty for a new restart.

    ``since``: from the user. When ``aether_window`` ends a restart, the host of the next member
    gets a note. It counts for a run with that host, until that member has started again.
    """
    notes = []
    for host in hosts:
        noted = host.state.restart_since if host.in_play else ""
        with suppress(ValueError):  # a damaged note: every member restarts
            uptime = look.uptimes.get(host.id, 0.0)
            if noted and 0 <= time.time() - seconds_of(noted) <= min(uptime, NOTE_LASTS):
                notes.append(noted)
    return since or max(notes, default="")


def restarted_since(began: str, hosts: Sequence[Host], look: Look) -> list[str]:
    """List the members that have started since ``began``, and have had their maintenance.

    A recent start proves nothing of that: a member also starts after failed patches, or a crash.
    """
    within = seconds_since(began)
    unmaintained = [h.id for h in hosts if h.settings.maintenance and not _is_maintained(h, began)]
    started = [v.id for v in look.answering if v.uptime is not None and v.uptime < within]
    return [name for name in started if name not in unmaintained]


def _is_maintained(host: Host, began: str) -> bool:
    try:
        return seconds_of(host.state.maintained_at) >= seconds_of(began)
    except ValueError:  # a new restart, or no usable note
        return False


def in_order(steps: Sequence[Step], look: Look, order: Sequence[str]) -> tuple[Step, ...]:
    """Put neighbouring restarts into ``order``, if each leaves the cluster as it finds it.

    A new cluster forms in that order, as it would with such an inventory.
    """
    if not look.answering and all(step.action == "form" and step.node in order for step in steps):
        starts = sorted(steps, key=lambda step: order.index(step.node))
        nodes = tuple(step.node for step in starts)
        return tuple(
            replace(step, start=replace(step.start, earlier=nodes[:number]))
            for number, step in enumerate(starts)
        )

    def is_free(step: Step) -> bool:
        keeps_peers = look.peer_lists.get(step.node) == set(step.peers)
        is_plain = step.action == "restart" and keeps_peers
        return is_plain and step.node in look.healthy and step.node in order

    ordered: list[Step] = []
    for are_free, neighbours in groupby(steps, is_free):
        if are_free:
            moved = sorted(neighbours, key=lambda step: order.index(step.node))
            ordered += [replace(step, reason=f"{step.node} restarts.") for step in moved]
        else:
            ordered += neighbours
    return tuple(ordered)
