# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Builds the steps around a restart that must follow the start of a new node at once.

generations/alpha/order/new_address.py plans them. What takes time in the two steps is moved to a
step before them and one after them, or is left out.
"""

from __future__ import annotations

from dataclasses import replace

from ...module_utils.cluster.members.member_step import MemberStep
from ...module_utils.cluster.members.plan import FINISH, PREPARE, Step
from ..inventory.variables import Variables
from ..run_state import RunState
from .build_step import build_step


def build_own_part(run: RunState, planned: Step, variables: Variables) -> MemberStep:
    """Build a step of the plan, without the parts that another step of its member does."""
    if planned.action == PREPARE:
        return _preparation(_without_change(run, replace(planned, action="restart"), variables))
    if planned.action == FINISH:
        return _completion(_without_change(run, replace(planned, action="join"), variables))
    step = build_step(run, planned, variables)
    if planned.skips_drain:
        step = replace(step, drains_first=False)
    if planned.precedes_urgent:
        return _start(step)
    return _restart(step) if planned.is_urgent else step


def _without_change(run: RunState, planned: Step, variables: Variables) -> MemberStep:
    step = build_step(run, planned, variables)
    return replace(step, action="", state="", counts_probes=False, quorum_after=())


def _preparation(step: MemberStep) -> MemberStep:
    """Leave the load balancer, and run the before-hook."""
    leaving = replace(step, leaves_balancer=step.graceful is not None, leaves_during_drain=False)
    return _without_return(leaving)


def _start(step: MemberStep) -> MemberStep:
    """Begin without a pause, because one member serves alone, and end when the node is in sync.

    The next step checks the quorum before its stop.
    """
    noted = step.unfinished_at_start if step.after_hook else ""
    step = replace(step, graceful=None, waits=False, quorum_after=(), unfinished_at_start=noted)
    return _without_return(replace(step, leaves_balancer=False, leaves_during_drain=False))


def _restart(step: MemberStep) -> MemberStep:
    return replace(_without_leaving(step), waits=False, renews_lock=False)


def _completion(step: MemberStep) -> MemberStep:
    """Start the keeper, run the after-hook, and enter the load balancer.

    A member that cuts the node off may be why its health check fails, so that restart must follow.
    """
    step = replace(step, waits=False, requires_traffic=not step.precedes_stop)
    return replace(_without_leaving(step), restores_counts_among=())


def _without_leaving(step: MemberStep) -> MemberStep:
    return replace(
        step, quorum_before=(), leaves_balancer=False, leaves_during_drain=False, before_hook=""
    )


def _without_return(step: MemberStep) -> MemberStep:
    """The host's note stays, so that a run which resumes knows what is still due."""
    return replace(
        step,
        starts_keeper=False,
        after_hook="",
        restores_counts_among=(),
        returns_to_balancer=False,
        waits_for_balancer=False,
        unfinished_at_end=step.unfinished_at_start,
    )
