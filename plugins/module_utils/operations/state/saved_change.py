# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Module _aether_saved: warns if no keeper saves the change that a playbook has made."""

from __future__ import annotations

import time

from ...basics.errors import Data, Options, with_code
from ...basics.options import required
from ...basics.waiting import Polled, wait_until
from ...saving.keepers import ask_keepers
from ...saving.versions import Report
from ..session import Session

ARGUMENT_SPEC = required(keeper_port="int")
# A keeper looks within 3 s after the lock is released, and else every 20 s.
TIMEOUT = 25.0
NOT_SAVED = (
    "No keeper has saved this change, so the cluster loses it if all nodes stop. Run the playbook"
    " status, which names the cause."
)


def run(params: Options, session: Session) -> Data:
    """Wait until a keeper has found the cluster's state among its saved ones, or none can."""
    began = time.monotonic()
    savers: list[Report] = []

    def is_decided() -> Polled:
        waited = time.monotonic() - began
        reports = ask_keepers(session.endpoints, params["keeper_port"]).values()
        working = [report for report in reports if not report.trouble]
        savers.extend(report for report in working if _has_confirmed_within(report, waited))
        return bool(savers) or not working, "Waiting for a keeper to save the change."

    wait_until(is_decided, TIMEOUT)
    return {"changed": False, "warnings": [] if savers else [with_code(NOT_SAVED, "not_saved")]}


def _has_confirmed_within(report: Report, seconds: float) -> bool:
    return report.confirmed is not None and report.confirmed <= seconds
