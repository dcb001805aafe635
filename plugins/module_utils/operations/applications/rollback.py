# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Brings back what ran before a change of slices that has failed."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial

from ...basics.errors import AetherError
from ...cluster.applications.slice_plan import ALLOWABLE, STAY, Policy, SlicePlan
from ..session import Session
from .executor import Executor
from .messages import continued
from .released import Former, former_blueprint
from .slices import apply_blueprint, delete_blueprint, scale_slice

RESTORED_WITHIN = 45.0  # seconds; the product looks every 30 s for instances that are missing
MOST_TRIES = 3

Step = Callable[[Policy], None]


def carry_out_or_roll_back(executor: Executor, always: bool) -> None:
    """Roll a failure back if it was rejected, costs running slices, or ``always``.

    A count that something else has set stays. Raises AetherError.
    """
    session = executor.session
    plan = executor.plan
    steps = _steps_before(session, plan) if plan.changes else []
    failure = executor.run().failure
    if failure is None:
        return
    costs_slices = plan.applies and failure.kind == "failed" and plan.running
    is_needed = costs_slices or plan.step == "replace" or failure.kind == "rejected"
    if steps and failure.kind != "overruled" and (is_needed or always):
        raise roll_back(session, steps, failure, plan.policy) from failure
    raise failure


def roll_back(
    session: Session, steps: Sequence[Step], error: AetherError, policy: Policy
) -> AetherError:
    """Return the error with the outcome. ``policy``: that of the change that has failed."""
    session.say("The change has failed. Rolling back.")
    sentence = "Restored the previous state."
    is_restored = True
    try:
        restore(session, steps, policy)
    except AetherError as second:
        sentence = f"It could not be undone: {second.message}"
        is_restored = False
    session.observe()
    data = {**error.data, "rolled_back": is_restored}
    return AetherError(error.kind, continued(error.message, sentence), **data)


def restore(session: Session, steps: Sequence[Step], like: Policy) -> None:
    """Make the steps. Only downtime needs the consent of ``like``. Raises AetherError."""
    policy = Policy(
        allowed=frozenset(ALLOWABLE if "downtime" in like.allowed else {*ALLOWABLE, STAY}),
        timeout=RESTORED_WITHIN,
        accepts_minimum=like.accepts_minimum,
        keep_file=True,
    )
    for step in steps:
        _until_kept(session, step, policy)


def steps_back_to(session: Session, former: Former) -> list[Step]:
    """List the steps that bring a blueprint back with its counts. Empty if there was none."""
    if former.blueprint is None:
        return []
    apply = partial(apply_blueprint, session, former.blueprint)
    return [apply, *scaling_steps(session, former.scaled)]


def scaling_steps(session: Session, counts: dict[str, int]) -> list[Step]:
    return [partial(scale_slice, session, artifact, count) for artifact, count in counts.items()]


def _steps_before(session: Session, plan: SlicePlan) -> list[Step]:
    """List the steps that bring back what runs now."""
    if plan.step == "scale":
        return scaling_steps(session, plan.running)
    steps = steps_back_to(session, former_blueprint(session, plan.current))
    return steps or [partial(delete_blueprint, session, plan.id)]


def _until_kept(session: Session, step: Step, policy: Policy) -> None:
    """The product may be late to remove the version that failed, and takes this one along."""
    for _earlier_try in range(MOST_TRIES - 1):
        try:
            step(policy)
            return
        except AetherError as error:
            if error.kind not in ("overruled", "rejected"):
                raise
        session.say("Applying the blueprint again: the cluster has not kept it.")
    step(policy)
