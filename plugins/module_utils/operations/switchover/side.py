# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Module _aether_side: asks one cluster of a switchover, prepares it, or waits for it."""

from __future__ import annotations

from ...basics.errors import Data, Options
from ...basics.options import options
from ...cluster.members.balancers import CHECKS_TO_RISE
from ..session import Session
from . import copy, fitness, standby, survey, traffic

CHECKS = {
    "survey": survey.survey,
    "unchanged": survey.check_unchanged,
    "empty": copy.clear,
    "equal": copy.match,
    "paused": standby.pause_tasks,
    "resumed": standby.resume_tasks,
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
