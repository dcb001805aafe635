# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Follows a whole cluster into and out of the load balancers, by what its keepers have seen."""

from __future__ import annotations

import time
from collections.abc import Callable, Sequence

from ...basics.errors import AetherError, Data, Options
from ...basics.waiting import SOON, Polled
from ...cluster.members.balancers import Records, checking
from ...cluster.switchover.sides import Expected
from ..members.step.health_checks import HealthChecks
from ..session import Session

SHORTEST_WAIT = 15.0  # seconds
CHECKS_TO_RECOGNISE = 4  # a keeper knows a balancer by its steady rate


def wait_until_checked(params: Options, session: Session) -> Data:
    """Wait until the balancers of the other side check this one, which is still in standby."""
    expected = Expected(**params["expected"])
    if not expected.balancers:
        if not expected.has_hooks:
            raise AetherError("no_balancer", f"No load balancer checks {expected.group}.")
        return {"msg": "The hooks will tell the load balancer."}
    members = _members(session, expected)
    checks = _health_checks(params, session)

    def why_not() -> str:
        return why_unchecked(checks.read(members), members, expected, checks.keeper_port)

    _wait(session, why_not, expected, CHECKS_TO_RECOGNISE)
    return {"msg": f"The load balancer checks {expected.group}."}


def wait_until_admitted(params: Options, session: Session) -> Data:
    """Wait until the cluster gets traffic. Only then may the other side leave."""
    expected = Expected(**params["expected"])
    members = _members(session, expected)
    checks = _health_checks(params, session)
    if expected.has_hooks:
        time.sleep(params["balancer_delay"])
    if expected.balancers:
        count = CHECKS_TO_RECOGNISE + checks.checks
        _wait(session, lambda: _why_unused(checks, members, expected), expected, count)
    return {"msg": f"{expected.group} gets traffic."}


def wait_until_out(params: Options, session: Session) -> Data:
    """A keeper that does not answer fails the health checks, too."""
    expected = Expected(**params["expected"])
    checks = _health_checks(params, session)
    waited = checks.wait_until_out(list(checks.read()))
    if not waited.met:
        raise AetherError("no_balancer", waited.last)
    return {"msg": f"{expected.group} is out of the load balancer."}


def why_no_traffic(params: Options, session: Session) -> str:
    """Say why the balancers do not use every member. Empty if they do, or if hooks tell them."""
    expected = Expected(**params["expected"])
    if not expected.balancers:
        return ""
    return _why_unused(_health_checks(params, session), session.members, expected)


def why_unchecked(records: Records, members: Sequence[str], expected: Expected, port: int) -> str:
    """Each member needs a balancer, and each balancer a member: it may serve one zone only."""
    unchecked = [member for member in members if not checking({member: records.get(member, {})})]
    if unchecked:
        return f"No load balancer checks /ready on port {port} of {', '.join(unchecked)}."
    absent = sorted(expected.balancers.keys() - checking(records))
    if absent:
        return f"The load balancer {', '.join(absent)} does not check {expected.group}."
    return ""


def _why_unused(checks: HealthChecks, members: Sequence[str], expected: Expected) -> str:
    records = checks.read(members)
    for member, balancers in records.items():
        for balancer in balancers.values():
            if balancer.is_checking and not balancer.sends_traffic(checks.checks):
                return f"The load balancer {balancer.name} does not use {member}."
    return why_unchecked(records, members, expected, checks.keeper_port)


def _members(session: Session, expected: Expected) -> Sequence[str]:
    """Return the members that must get traffic. Raises AetherError without a majority."""
    look = session.look()
    if not look.holds("majority"):
        reason = look.why_not("majority")
        raise AetherError("not_proven", f"{expected.group} is not fit for traffic. {reason}")
    return session.members if expected.all_members else list(look.healthy)


def _health_checks(params: Options, session: Session) -> HealthChecks:
    return HealthChecks(session, params["keeper_port"], params["balancer_checks"])


def _wait(session: Session, why_not: Callable[[], str], expected: Expected, checks: int) -> None:
    def poll() -> Polled:
        reason = why_not()
        return not reason, reason

    timeout = SHORTEST_WAIT + checks * max(expected.balancers.values())
    waited = session.wait(poll, timeout, longest_pause=SOON)
    if not waited.met:
        advice = "Check its list of servers, and the firewall."
        raise AetherError("no_balancer", f"{waited.last} {advice}")
