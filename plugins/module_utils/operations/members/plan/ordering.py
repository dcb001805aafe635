# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Asks the members, and lets the planner order the steps. Waits while a refusal may pass."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import NamedTuple

from ....basics.findings import Finding
from ....basics.waiting import Polled
from ....cluster.look import Look
from ....cluster.members.host import Host
from ....cluster.members.plan import Observed, Plan, Want
from ....cluster.members.planner import plan_members
from ...data.whole_copies import damaged_members
from ...session import Session
from .hung_nodes import safe_to_stop, stopped_first
from .old_member import with_next_leader
from .old_nodes import running_elsewhere
from .plan_checks import migrating, silent
from .resume import restart_began, restarted_since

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
        observed = replace(observed, damaged=damaged_members(session, look))
    order = stopped_first(plan_members(look, want, observed), observed.hung)

    stopped = {*observed.hung, *_ended_meanwhile(session, look)}
    running = [host for host in hosts if host.id not in stopped]
    refusals = [*order.refusals, *silent(running, look, order)]
    if order.steps:
        refusals += running_elsewhere(session, look, hosts, want)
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
