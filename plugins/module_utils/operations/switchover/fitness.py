# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Can a cluster serve clients? It is asked before it gets the traffic, and for a while after."""

from __future__ import annotations

import time
from dataclasses import replace

from ...api.application import Requests
from ...basics.errors import AetherError, Data, Options
from ...basics.waiting import SOON, Lasting, Polled
from ...cluster.applications.answers import measure, unproven
from ...cluster.report import short
from ...cluster.switchover.sides import Expected
from ..members.step.trial import application_of, applications
from ..routes import read_routing
from ..session import Session
from .survey import read_fingerprint
from .traffic import why_no_traffic

# Seconds.
FIT_WITHIN = 30.0
RECENT = 3.0  # answers to aether_check_path that are older prove nothing
BAD_AFTER = 4.0  # a shorter trouble does not move the traffic back
# Probes that may fail during the observation: so many, or this share of all.
TOLERATED_FAILURES = 3
TOLERATED_SHARE = 0.05


def prove(params: Options, session: Session) -> Data:
    """Wait until the cluster is fit. Returns the fingerprint of its ``state``."""
    expected = Expected(**params["expected"])

    def poll() -> Polled:
        problem = _why_unfit(session, expected)
        return not problem, problem

    def poll_with_probes() -> Polled:
        problem = _why_unanswered(probes)
        return not problem, problem

    waited = session.wait(poll, FIT_WITHIN, longest_pause=SOON)
    if waited.met:
        with _probes(params, session) as probes:
            waited = session.wait(poll_with_probes, FIT_WITHIN, longest_pause=SOON)
    if not waited.met:
        raise AetherError("not_proven", f"{expected.group} is not fit for traffic. {waited.last}")
    return {"msg": f"{expected.group} serves every route.", "state": read_fingerprint(session)}


def observe(params: Options, session: Session) -> Data:
    """Watch the cluster under traffic. The time does not end in the middle of a trouble."""
    expected = Expected(**params["expected"])
    running = session.observe().layout.targets
    expected = replace(expected, slices=sorted({*expected.slices, *running}))
    seconds = params["observe_seconds"]
    session.say(f"Observing {expected.group} for {seconds:g} s.")
    ends = time.monotonic() + seconds
    troubled = Lasting()
    with _probes(params, session) as probes:
        while True:
            time.sleep(SOON)
            problem = (
                _why_unfit(session, expected)
                or _why_unanswered(probes)
                or why_no_traffic(params, session)
                or _why_unreliable(probes)
            )
            if troubled.has_lasted(problem, BAD_AFTER):
                raise AetherError("not_proven", f"{expected.group} has turned bad. {problem}")
            if not problem and time.monotonic() >= ends:
                return {"msg": f"{expected.group} has served for {seconds:g} s."}


def _why_unfit(session: Session, expected: Expected) -> str:
    look = session.observe()
    unhealthy = look.why_not("complete" if expected.all_members else "majority")
    if unhealthy:
        return unhealthy
    if expected.has_applications and not look.layout.targets:
        return "It runs no application."
    wanted = sorted({*expected.slices, *look.layout.targets})
    inactive = [short(artifact) for artifact in wanted if not look.layout.active(artifact)]
    if inactive:
        return f"No instance of {', '.join(inactive)} is active."
    return " ".join(read_routing(session).problems())


def _probes(params: Options, session: Session) -> Requests:
    path, headers = application_of(params)
    return Requests(session.client, applications(session) if path else [], path, headers)


def _why_unanswered(probes: Requests) -> str:
    if not probes.path:
        return ""
    since = time.monotonic() - RECENT
    recent = [answer for answer in probes.between(0.0) if answer.at + answer.seconds >= since]
    problem = unproven(recent, probes.members, probes.path)
    return f"{problem}." if problem else ""


def _why_unreliable(probes: Requests) -> str:
    total = measure(probes.between(0.0))
    if total.failed <= max(TOLERATED_FAILURES, TOLERATED_SHARE * total.requests):
        return ""
    return f"{total.failed} of {total.requests} requests to {probes.path} failed ({total.problem})."
