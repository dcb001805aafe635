# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Refuses before the first step what a later step is certain to refuse.

What may still change on the way is left to the steps: a hook can tell a load balancer about a
member.
"""

from __future__ import annotations

from collections.abc import Collection, Sequence

from ....basics.findings import Finding
from ....cluster.members.balancers import Balancer, Records, serves_alone
from ....cluster.members.host import Host
from ....cluster.members.plan import Step
from ...session import Session
from ..step.balancer import last_by_weight, last_in_balancer
from ..step.health_checks import HealthChecks
from .comparison import merged


def refused_later(
    session: Session, steps: Sequence[Step], hosts: Sequence[Host], leaving: Sequence[str]
) -> list[Finding]:
    """Refuse an unusable aether_check_path, and the stop of a load balancer's last member."""
    by_id = {host.id: host for host in hosts}
    changed = [by_id[step.node] for step in steps if step.node in by_id]
    refusals = merged(
        Finding("bad_input", host.problems.check_problem, node=host.id)
        for host in {host.id: host for host in changed}.values()
        if host.problems.check_problem
    )
    if any(host.settings.has_hooks or host.settings.maintenance for host in changed):
        return refusals
    return refusals + _last_in_balancer(session, steps, hosts, leaving)


def _last_in_balancer(
    session: Session, steps: Sequence[Step], hosts: Sequence[Host], leaving: Sequence[str]
) -> list[Finding]:
    """Find a member that stops while it is the only one that a load balancer is seen to check."""
    still_to_leave = _still_to_leave(steps, leaving)
    watched = [
        host for host in hosts if host.id in still_to_leave and host.settings.watches_balancer
    ]
    if not watched:
        return []
    port = watched[0].settings.keeper_port
    health_checks = HealthChecks(session, port)
    records = health_checks.read()
    sentences: dict[str, str] = {}
    for host in watched:
        for name in records.get(host.id, {}):
            if serves_alone(records, host.id, name) and not _has_rising_member(records, name):
                sentences.setdefault(name, last_by_weight(host.id, name))
        others = [other for other in hosts if other is not host]
        staying = [other for other in others if other.id not in leaving]
        # The playbook starts a keeper that does not answer on its own host, but opens no firewall.
        if not (staying and all(other.services.keeper_answers_locally for other in staying)):
            continue
        for name in _checking_only(records, host.id, leaving, still_to_leave[host.id]):
            checked = [other.id for other in others if name in records.get(other.id, {})]
            if checked or health_checks.answering_keepers() == {host.id}:
                lacking = [other.id for other in staying]
                gone = [member for member in checked if member in leaving]
                sentences[name] = last_in_balancer(host.id, name, port, lacking, gone)
    return [Finding("last_in_balancer", sentence) for sentence in sentences.values()]


def _has_rising_member(records: Records, name: str) -> bool:
    """Tell whether the load balancer is about to use another member again."""
    seen = [own[name] for own in records.values() if name in own]
    return any(each.is_passing and not each.sends_traffic() for each in seen)


def _still_to_leave(steps: Sequence[Step], leaving: Sequence[str]) -> dict[str, set[str]]:
    """Map each member that stops to the leaving ones that still get traffic at that moment."""
    remaining = set(leaving)
    by_member = {}
    for step in steps:
        if step.action in ("join", "form"):  # the load balancer may use that node from then on
            break
        remaining.discard(step.node)  # also after a restart, it stays out of the load balancer
        if step.node in step.before.running:
            by_member[step.node] = set(remaining)
    return by_member


def _checking_only(
    records: Records, member: str, leaving: Collection[str], still_to_leave: Collection[str]
) -> list[str]:
    """Name the load balancers that use this member, and have no other one at its step."""

    def can_take_over(other: str, balancer: Balancer) -> bool:
        if other in leaving:  # no step brings it back into the load balancer
            return other in still_to_leave and balancer.is_passing
        return other != member and balancer.is_checking

    elsewhere = {
        balancer.name
        for other, balancers in records.items()
        for balancer in balancers.values()
        if can_take_over(other, balancer)
    }
    own = records.get(member, {})
    using = [name for name in own if own[name].is_passing and not own[name].is_guessed]
    return [name for name in using if name not in elsewhere]
