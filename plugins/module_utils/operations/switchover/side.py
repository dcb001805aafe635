# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Module _aether_side: asks one cluster of a switchover, prepares it, or waits for it.

Scheduled tasks run only on the cluster that has the traffic.
"""

from __future__ import annotations

from ...basics.errors import AetherError, Data, Options
from ...basics.options import options
from ...cluster.members.balancers import CHECKS_TO_RISE
from ...cluster.switchover.sides import Expected, Fingerprint
from ...saving.fingerprint import paused_in
from ..session import Session
from ..state import pauses
from . import copy, fitness, survey, traffic


def pause_tasks(params: Options, session: Session) -> Data:
    """A failure is a warning: it must not keep the traffic from leaving a broken cluster."""
    expected = Expected(**params["expected"])
    try:
        _pause_all(session, params["source_state"])
    except AetherError as error:
        warning = f"The scheduled tasks of {expected.group} may run in standby. {error.message}"
        return {"msg": warning, "warnings": [warning]}
    return {"msg": f"{expected.group} runs no task that a standby can pause."}


def _pause_all(session: Session, source: Fingerprint) -> None:
    """Pause the running tasks. A new version of a slice gets the pauses of the source."""
    session.observe()
    tasks = pauses.read_tasks(session)
    of_source = {task.in_any_version for task in paused_in(source)}
    lasting = {task for task in tasks if task.in_any_version in of_source}
    running = {task for task, is_paused in tasks.items() if not is_paused}
    pauses.pause(session, lasting & running)
    pauses.pause_for_standby(session, running - lasting)


def resume_tasks(params: Options, session: Session) -> Data:
    """A failure ends the stage: a cluster must not keep the traffic without its tasks."""
    group = Expected(**params["expected"]).group
    try:
        session.observe()
        pauses.end_standby(session)
    except AetherError as error:
        message = f"The scheduled tasks of {group} could not be resumed. {error.message}"
        raise AetherError("not_proven", message) from error
    return {"msg": f"{group} has no task that is paused for a standby."}


CHECKS = {
    "survey": survey.survey,
    "unchanged": survey.check_unchanged,
    "empty": copy.clear,
    "equal": copy.match,
    "paused": pause_tasks,
    "resumed": resume_tasks,
    "fit": fitness.prove,
    "stays_fit": fitness.observe,
    "checked": traffic.wait_until_checked,
    "admitted": traffic.wait_until_admitted,
    "out": traffic.wait_until_out,
}
# Their outcome is a line below the heading of their step.
SHOWN = ("unchanged", "equal", "fit", "stays_fit", "admitted", "out")
ARGUMENT_SPEC: Data = {
    "check_headers": {"type": "dict", "no_log": True},
    **options(check=tuple(CHECKS), expected={}, source_state={}, check_path=str),
    **options(keeper_port=0),
    **options(observe_seconds=30.0, balancer_delay=4.0, balancer_checks=CHECKS_TO_RISE),
}


def run(params: Options, session: Session) -> Data:
    """Raises AetherError: ``late_change``, ``not_proven``, ``no_balancer``."""
    result = CHECKS[params["check"]](params, session)
    if params["check"] in SHOWN:
        session.say(result["msg"])
    return {"changed": bool(session.actions), **result}
