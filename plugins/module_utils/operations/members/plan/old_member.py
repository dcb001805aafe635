# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plans ahead, while the member to replace still runs on a host outside of the group."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace

from ....api.client import EndpointTrouble
from ....cluster.look import Look
from ....cluster.members.plan import Before, Step
from ...session import Session


def with_next_leader(session: Session, look: Look, replaced: str) -> Look:
    """Predict the look after that member has stopped: if it leads, another one does then."""
    followers = [view for view in look.views_with_state if view.leader == replaced]
    if look.leader or not followers:
        return look
    first = min(followers, key=lambda view: view.id)
    try:
        leading = session.ask(first.id, session.dialect.as_leader, first)
    except EndpointTrouble:
        return look
    views = [leading if view is first else view for view in look.views]
    views = [replace(view, leader=first.id) if view.leader == replaced else view for view in views]
    return replace(look, views=tuple(views))


def its_stop(replaced: str, in_sync: Collection[str]) -> Step:
    """Make the stop on the old host, which comes before the steps of the plan."""
    running = tuple(sorted({replaced, *in_sync}))
    reason = f"{replaced} stops for good on its old host, before its successor starts."
    return Step(replaced, "stop", running, reason, before=Before(running=running))


def after_its_stop(steps: Sequence[Step]) -> tuple[Step, ...]:
    """Count that stop as the first step: check mode compares only the first with the cluster."""
    return tuple(replace(step, number=step.number + 1, count=step.count + 1) for step in steps)
