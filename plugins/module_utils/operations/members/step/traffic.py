# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The clients' side of a member's step: what the plan says about it, and probes."""

from __future__ import annotations

import time
from collections.abc import Callable, Mapping, Sequence

from ....api.application import Requests
from ....basics.errors import AetherError, Data, Options
from ....basics.waiting import SOON, Polled
from ....cluster.applications.answers import measure
from ....cluster.look import Look
from ....cluster.members.balancers import checking
from ....cluster.members.host import Host
from ....cluster.members.member_step import MemberStep
from ....cluster.members.plan import Plan, Step
from ....cluster.report import short
from ...session import Session
from .health_checks import HealthChecks
from .serving import why_not_serving
from .trial import application_of, applications

UNKNOWN = "its routes cannot be read"
MOVES_COST = (
    "Each drain moves instances, which takes time. A move can fail a request or lose a message;"
    " the playbook switchover avoids moves."
)
PARTITIONS_MOVE = "Writes to entities, streams and topics can fail while their partitions move."
UNDRAINED_COST = "Calls and messages to such a member can fail for some seconds."
SWITCHED_OFF = (
    "Requests can fail while a member stops. To avoid that, set neither aether_graceful: false nor"
    " aether_drain: never."
)
MOVES_WHILE_GROWING = (
    "The members stop without a drain, because they would cut off the new address meanwhile."
    " Requests can fail. To avoid that, replace the member first, and add the other hosts later."
)
NO_KEEPERS = "Without keepers there is no /ready for load balancers. Use keepers, or hooks."
SERVES_WITHIN = 30.0  # seconds after the member is in sync


def effect_on_clients(
    session: Session,
    plan: Plan,
    hosts: Sequence[Host],
    old_stops: Sequence[Step] = (),
    moves_while_growing: bool = False,
) -> list[str]:
    """Lines for a plan in which members stop one at a time.

    ``old_stops``: the stop of a member on a host outside of the group, before the plan's steps.
    """
    stops = {s.node for s in plan.steps if s.action in ("restart", "stop") and s.node in s.running}
    new = {step.node for step in plan.steps if step.new}  # their keepers do not run yet
    stopping = [host for host in hosts if host.id in stops - new]
    if plan.anew or not (stopping and plan.steps[0].ran):
        return []
    if not all(host.graceful for host in stopping):
        cause = MOVES_WHILE_GROWING if moves_while_growing else SWITCHED_OFF
        undrained = _plain_stops([*old_stops, *plan.steps], hosts)
        return [cause, *_about_single_instances(session.last, undrained)]
    has_keepers = all(host.has_keeper for host in stopping)
    lines = _about_drains(session, plan.steps, old_stops, hosts, has_keepers)
    if not has_keepers:
        return [*lines, NO_KEEPERS]
    cost = PARTITIONS_MOVE if plan.steps[0].seats else MOVES_COST
    return [*lines, *_about_health_checks(session, stopping), cost]


def _plain_stops(steps: Sequence[Step], hosts: Sequence[Host]) -> dict[str, bool]:
    """Find the members that stop with their only instances. True if that is certain."""
    by_id = {host.id: host for host in hosts}
    stops = {}
    for step in steps:
        host = by_id.get(step.node, Host())
        is_replaced = bool(step.seats)  # on 1.0.0-rc4, which always drains
        is_drained = is_replaced or (host.must_drain and not step.skips_drain)
        if step.action in ("restart", "stop") and not is_drained:
            stops[step.node] = not (host.tries_drain and "only_instance" in host.drain_allow)
    return stops


def _about_single_instances(
    look: Look, undrained: Mapping[str, bool], is_moved: bool = False
) -> list[str]:
    """Name the slices that are down while one of the ``undrained`` members stops.

    ``is_moved``: the drain of another member may move an instance to one of them.
    """
    names: dict[str, list[str]] = {"is": [], "may be": []}
    for artifact in sorted(look.layout.targets):
        members = list(look.layout.active(artifact))
        if len(members) != 1:
            continue
        if undrained.get(members[0]):
            names["is"].append(short(artifact))
        elif members[0] in undrained or (is_moved and undrained):
            names["may be"].append(short(artifact))
    return [
        f"A slice with one instance {verb} down while its member stops: {', '.join(slices)}."
        for verb, slices in names.items()
        if slices
    ]


def _about_drains(
    session: Session,
    steps: Sequence[Step],
    old_stops: Sequence[Step],
    hosts: Sequence[Host],
    has_keepers: bool,
) -> list[str]:
    """Say which members are drained, and which slices that can start a second time."""
    predict = session.generation.members.undrained_stops
    undrained = predict(session, old_stops, hosts) if old_stops else {}
    undrained.update(predict(session, steps, hosts))
    undrained.update({step.node: True for step in steps if step.skips_drain})
    certain = [member for member in undrained if undrained[member]]
    possible = [member for member in undrained if not undrained[member]]
    leaves = "leaves the load balancer and " if has_keepers else ""
    if undrained:
        lines = [f"Each member {leaves}is drained before it stops, with these exceptions:"]
    else:
        lines = [f"Each member {leaves}is drained before it stops."]
    for members, verb in ((certain, "will"), (possible, "may")):
        if members:
            lines.append(f"{', '.join(members)} {verb} stop without a drain.")
    if undrained:
        lines += [UNDRAINED_COST, *_about_single_instances(session.last, undrained, is_moved=True)]
    single = [short(a) for a, (count, _minimum) in sorted(steps[0].numbers.items()) if count == 1]
    if single and any(step.drain for step in steps):
        lines.append(f"A slice with one instance may run twice for a while: {', '.join(single)}.")
    return lines


def _about_health_checks(session: Session, stopping: Sequence[Host]) -> list[str]:
    """Lines that name the load balancers, and the members that none of them checks."""
    port = stopping[0].keeper_port
    records = HealthChecks(session, port).read([host.id for host in stopping])
    unchecked = [
        host.id
        for host in stopping
        if host.id in records and not (host.has_hooks or checking({host.id: records[host.id]}))
    ]
    names = sorted(checking(records))
    lines = [f"Health checks come from {', '.join(names)}."] if names else []
    if unchecked:
        lines.append(
            f"No load balancer is seen to check GET /ready on port {port} of"
            f" {', '.join(unchecked)}, and no hook is set. Requests to a stopped member fail."
        )
    return lines


def with_traffic(params: Options, session: Session, change: Callable[[], Data]) -> Data:
    """Probe the other members during ``change``. A graceful step ends when its member serves.

    Raises AetherError (``not_serving``).
    """
    node = params["name"]
    step = MemberStep.from_data(params["step"])
    path, headers = application_of(params)
    if session.check_mode or step.action == "form":
        return change()
    members = applications(session) if path and session.observe().reliable else []
    others = [endpoint for endpoint in members if endpoint.name != node]
    with Requests(session.client, others, path, headers) as probes:
        result = change()
        has_seat = not (result.get("falls_back") or step.awaits_partner)
        runs = params["state"] != "stopped" and has_seat
        if step.graceful and runs and session.last.leader:
            # A path that fails everywhere, as with a database that is down, is not its fault.
            works = any(not a.problem for a in probes.between(time.monotonic() - 2.0))
            _wait_until_serving(session, node, path if works else "", headers)
    return {**result, "probes": measure(probes.between(0.0)).as_data()} if others else result


def _wait_until_serving(session: Session, node: str, path: str, headers: dict[str, str]) -> None:
    own = [endpoint for endpoint in applications(session) if endpoint.name == node] if path else []

    def poll() -> Polled:
        why = why_not_serving(session, node, UNKNOWN) if session.dialect.CAN_APPLY else ""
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
