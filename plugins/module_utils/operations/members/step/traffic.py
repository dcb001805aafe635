# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Probes the application during a member's step, and waits until the member serves it again."""

from __future__ import annotations

import time
from collections.abc import Callable

from ....api.application import Requests
from ....basics.errors import AetherError, Data, Options
from ....basics.waiting import SOON, Polled
from ....cluster.applications.answers import measure
from ....cluster.members.member_step import MemberStep
from ...session import Session
from .serving import why_not_serving
from .trial import application_of, applications

UNKNOWN = "its routes cannot be read"
SERVES_WITHIN = 30.0  # seconds after the member is in sync


def with_traffic(params: Options, session: Session, change: Callable[[], Data]) -> Data:
    """Probe the other members during ``change``. A graceful step ends when its member serves.

    Raises AetherError (``not_serving``).
    """
    node = params["name"]
    member_step = MemberStep.from_data(params["step"])
    step = member_step.planned
    path, headers = application_of(params)
    if session.check_mode or step.action == "form":
        return change()
    members = applications(session) if path and session.observe().reliable else []
    others = [endpoint for endpoint in members if endpoint.name != node]
    with Requests(session.client, others, path, headers) as probes:
        result = change()
        runs = params["state"] != "stopped" and not step.awaits_partner
        if member_step.graceful and runs and session.last.leader:
            # A path that fails everywhere, as with a database that is down, is not its fault.
            works = any(not a.problem for a in probes.between(time.monotonic() - 2.0))
            _wait_until_serving(session, node, path if works else "", headers)
    return {**result, "probes": measure(probes.between(0.0)).as_data()} if others else result


def _wait_until_serving(session: Session, node: str, path: str, headers: dict[str, str]) -> None:
    own = [endpoint for endpoint in applications(session) if endpoint.name == node] if path else []

    def poll() -> Polled:
        why = why_not_serving(session, node, UNKNOWN)
        problems = [answer.problem for answer in probes.between(0.0)] or ["nothing yet"]
        if own and problems[-1] and not why:
            why = "%s answers %s" % (probes.path, problems[-1])
        return not why, "%s does not serve the application: %s." % (node, why)

    with Requests(session.client, own, path, headers) as probes:
        purpose = f"Waiting for {node} to serve the application."
        waited = session.wait(poll, SERVES_WITHIN, longest_pause=SOON, purpose=purpose)
    if not waited.met:
        text = "%s No further member is changed. Check its journal, and run the playbook again."
        raise AetherError("not_serving", text % waited.last, node=node)
