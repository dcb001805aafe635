# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Steps inside a larger change of slices, such as a rollback.

Each one plans, sends and waits, and raises AetherError. None is rolled back.
"""

from __future__ import annotations

from ...basics.errors import AetherError
from ...cluster.applications.blueprints import Blueprint
from ...cluster.applications.slice_plan import Policy, SlicePlan
from ..session import Session
from .executor import Executor
from .jars import provide_jars
from .messages import refused
from .planning import plan_blueprint, plan_deletion, plan_scaling
from .released import read_documents


def apply_blueprint(session: Session, blueprint: Blueprint, policy: Policy) -> None:
    """Make the cluster run this blueprint."""
    session.look()
    plan = plan_blueprint(session, blueprint, policy, read_documents(session))
    if plan.applies and not (plan.refusals or session.check_mode):
        plan = provide_jars(session, plan)
    _carry_out(session, plan)
    if left := ", ".join(a for a in plan.left if a in session.last.layout.hosts):
        raise AetherError(
            "cannot",
            f"{left} still runs, without a blueprint. To remove it, delete {plan.id} and apply"
            " it again.",
        )


def scale_slice(session: Session, artifact: str, instances: int, policy: Policy) -> None:
    """Set the count of one slice."""
    session.look()
    _carry_out(session, plan_scaling(session, artifact, instances, policy))


def delete_blueprint(session: Session, identity: str, policy: Policy) -> None:
    """Remove a blueprint with its slices."""
    session.look()
    _carry_out(session, plan_deletion(session, identity, policy))


def _carry_out(session: Session, plan: SlicePlan) -> None:
    if plan.refusals:
        raise refused(plan.refusals)
    if failure := Executor(session, plan).run().failure:
        raise failure
