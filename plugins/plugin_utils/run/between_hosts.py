# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which members must be healthy between two hosts of a user's play.

A majority is not enough there: the user's own tasks come next, and may restart a node unchecked.
"""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import dataclass

from ..run_state import RunState


@dataclass(frozen=True)
class Demand:
    """Of the ``members`` to ask, those in ``healthy`` must be so. Without any, nothing is asked."""

    members: Sequence[str] = ()
    healthy: Sequence[str] = ()

    def without(self, node: str) -> Demand:
        return Demand(self.members, [other for other in self.healthy if other != node])


def demand_after(run: RunState, later_hosts: Collection[str]) -> Demand:
    """Demand those that were healthy in the plan or have had their step, unless they leave."""
    plan = run.plan
    done = []
    for step in plan.steps:
        if step.host in later_hosts or run.of(step.host).steps_left:
            break
        done.append(step)
    pending = plan.steps[len(done) :]
    healthy = set(run.own.healthy_in_plan)
    lacks_majority = not healthy or any(step.action == "form" for step in plan.steps)
    if lacks_majority and pending:
        return Demand()
    stopped = {step.node for step in done if step.action == "stop"}
    started = {step.node for step in done if step.action != "stop"}
    if done and done[-1].awaits_partner:  # it has no seat yet
        started.remove(done[-1].node)
    joining = {step.node for step in pending if step.new}
    baseline = plan.before.baseline
    members = {*plan.members, *baseline} - joining - stopped.difference(plan.members)
    expected = set(baseline) if lacks_majority else healthy
    demanded = ((expected - stopped) | started).intersection(plan.members)
    return Demand(sorted(members), sorted(demanded))
