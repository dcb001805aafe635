# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads one side of a switchover: its members, its state, and who checks its keepers."""

from __future__ import annotations

from dataclasses import asdict

from ...basics.errors import AetherError, Data, Options
from ...cluster.data.data_loss import UNKNOWN
from ...cluster.members.refusals import FOREIGN
from ...cluster.switchover.sides import Expected, Survey, changes
from ...saving.fingerprint import fingerprint
from ...saving.keepers import ask_keepers
from ...saving.state import declared_counts
from ..data.copy_reading import read_names
from ..members.plan.client_effects import open_routes
from ..members.step.health_checks import HealthChecks
from ..members.step.trial import application_of
from ..session import Session
from ..state.gathered import Gathered


def survey(params: Options, session: Session) -> Data:
    """Read one side. Raises AetherError (``release``) for an unsupported Aether version.

    A cluster that cannot be read is no error here: a rollback does not need its source.
    """
    application_of(params)  # refuses a malformed aether_check_path before anything is built
    try:
        return {"survey": asdict(_read(session, params["keeper_port"]))}
    except AetherError as error:
        if error.kind == "release":
            raise
        return {"survey": asdict(Survey(no_majority=error.message))}


def _read(session: Session, keeper_port: int) -> Survey:
    look = session.look()
    gathered = Gathered(session, look)
    unfit_keepers = []
    if keeper_port:
        reports = ask_keepers(session.endpoints, keeper_port)
        fit = {member for member, report in reports.items() if report.standby is not None}
        unfit_keepers = [view.id for view in look.answering if view.id not in fit]
    balancers = {
        balancer.name: balancer.interval
        for of_member in HealthChecks(session, keeper_port).read().values()
        for balancer in of_member.values()
        if balancer.is_checking
    }
    data = read_names(session, look) if look.reliable else []
    return Survey(
        no_majority=look.why_not("majority") if gathered.told else gathered.sentence(),
        is_complete=look.holds("complete"),
        strangers=[reason.sentence for reason in look.reasons if reason.code in FOREIGN],
        applications=[blueprint.id for blueprint in gathered.state.blueprints],
        counts=gathered.state.counts or {},
        declared=declared_counts(gathered.state),
        state=fingerprint(gathered.state),
        balancers=balancers,
        unfit_keepers=unfit_keepers,
        data=[UNKNOWN] if data is None else data,
        open_routes=open_routes(session, look),
    )


def read_fingerprint(session: Session) -> dict[str, str]:
    gathered = Gathered(session, session.last)
    if not gathered.told:
        raise AetherError("no_member_answers", gathered.sentence())
    # It is compared with one from an earlier result, which has no secrets.
    return dict(session.client.cleaner.document(fingerprint(gathered.state)))


def check_unchanged(params: Options, session: Session) -> Data:
    """The lock keeps other plays away, but not direct calls of the API."""
    expected = Expected(**params["expected"])
    session.look()
    changed = changes(expected.state, read_fingerprint(session), with_counts=False)
    if changed:
        raise AetherError(
            "late_change",
            f"{expected.group} has changed since its state was copied: {', '.join(changed)}. The"
            " next run copies it again.",
        )
    return {"msg": f"{expected.group} still has the state that was copied."}
