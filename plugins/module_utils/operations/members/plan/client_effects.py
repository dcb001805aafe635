# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Says for a plan what the clients notice while members stop one at a time."""

from __future__ import annotations

from collections.abc import Sequence

from ....cluster.members.balancers import checking
from ....cluster.members.host import Host
from ....cluster.members.plan import Plan
from ...session import Session
from ..step.health_checks import HealthChecks

PARTITIONS_MOVE = "Writes to entities, streams and topics can fail while their partitions move."
SWITCHED_OFF = "Requests can fail while a member stops. To avoid that, set aether_graceful: true."
NO_KEEPERS = "Without keepers there is no /ready for load balancers. Use keepers, or hooks."


def effect_on_clients(session: Session, plan: Plan, hosts: Sequence[Host]) -> list[str]:
    """Return lines for the plan. Empty if no member stops while slices run on the others."""
    stops = [step for step in plan.steps if step.action in ("restart", "stop")]
    running = {step.node for step in stops if step.node in step.before.running}
    stopping = [host for host in hosts if host.id in running]
    if plan.anew or not (stopping and plan.steps[0].before.ran):
        return []
    if not all(host.settings.graceful for host in stopping):
        return [SWITCHED_OFF]
    if not all(host.services.has_keeper for host in stopping):
        return ["Each member is drained before it stops.", NO_KEEPERS]
    return [
        "Each member leaves the load balancer and is drained before it stops.",
        *_about_health_checks(session, stopping),
        PARTITIONS_MOVE,
    ]


def _about_health_checks(session: Session, stopping: Sequence[Host]) -> list[str]:
    """Lines that name the load balancers, and the members that none of them checks."""
    port = stopping[0].settings.keeper_port
    records = HealthChecks(session, port).read([host.id for host in stopping])
    unchecked = [
        host.id
        for host in stopping
        if host.id in records
        and not (host.settings.has_hooks or checking({host.id: records[host.id]}))
    ]
    names = sorted(checking(records))
    lines = [f"Health checks come from {', '.join(names)}."] if names else []
    if unchecked:
        lines.append(
            f"No load balancer is seen to check GET /ready on port {port} of"
            f" {', '.join(unchecked)}, and no hook is set. Requests to a stopped member fail."
        )
    return lines
