# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Probes a member during its step: whether it serves again, and how a canary compares.

A canary is the member that has a new configuration before the others get it.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Collection, Mapping, Sequence
from contextlib import ExitStack
from typing import Any

from ....api.application import Requests, checked_headers
from ....api.client import Endpoint
from ....api.endpoints import at_port
from ....basics.errors import AetherError, Data, Options, with_code
from ....basics.waiting import SOON, Lasting, Polled
from ....cluster.applications.answers import Answered, unproven, worse
from ....cluster.applications.answers import measure as counted
from ....cluster.applications.failures import lasting_failures
from ....cluster.load.member_load import Load
from ....cluster.look import Look
from ....cluster.members.host import Host
from ....cluster.members.member_step import MemberStep
from ....cluster.members.plan import Step
from ....cluster.model import ACTIVE
from ....cluster.report import some
from ...applications.configured import member_settings
from ...session import Session
from ...via_leader import able, ask_members
from .balancer import PlaceInBalancer
from .serving import why_not_serving

WINDOW = 8.0  # seconds of answers that are compared; more than one request may take
# A trouble that lasts so long is no accident. Longer than WINDOW, so that one bad answer passes.
PATIENCE = 10.0
SLICES_START_WITHIN = 60.0  # seconds, after the trial has ended otherwise
FULLER = 0.2  # part of the heap by which a member may exceed the others

UNKNOWN = "its routes cannot be read"
SERVES_WITHIN = 30.0  # seconds after the member is in sync


def application_of(params: Options) -> tuple[str, dict[str, str]]:
    """(path, headers) that the task gives for a trial. Raises AetherError (``bad_input``)."""
    path = params["check_path"] or ""
    return path, checked_headers(path, params["check_headers"] or {})


def describe_trial(steps: Sequence[Step], hosts: Sequence[Host]) -> list[str]:
    """Say for the plan what the canary's trial checks. Empty without a trial."""
    step = next((step for step in steps if step.start.trial), None)
    if step is None:
        return []
    trial = (
        f"The canary {step.node} has a trial of {step.start.trial:g} s. It"
        " must stay in sync and start its slices. Its heap and its answers to Aether's health check"
        " are compared with the other members'."
    )
    if any(host.settings.checks_application for host in hosts if host.id == step.node):
        return [trial, "The trial also compares its answers to aether_check_path."]
    return [trial, "The trial does not ask the application itself. Set aether_check_path for that."]


class Canary:
    """The trial of the member that a task of aether_node has just restarted."""

    def __init__(self, params: Options, session: Session):
        self._session = session
        self._member = params["name"]
        self._application = application_of(params)
        self._step = MemberStep.from_data(params["step"])

    def watch(self, seconds: float) -> None:
        """Watch it under traffic. Raises AetherError: ``worse``, ``not_in_balancer``."""
        if self._step.graceful and self._step.after_hook:
            self._session.say(f"{self._member} gets traffic only after its trial and after-hook.")
        elif self._step.graceful:
            # Clients must not meet a fault that probes can find.
            try_out(self._session, self._member, 0.0, *self._application)
            place = PlaceInBalancer(self._session, self._member, self._step.graceful)
            place.remove_mark()
            place.wait_for_traffic()
        try_out(self._session, self._member, seconds, *self._application)


def try_out(
    session: Session,
    node: str,
    seconds: float,
    path: str = "",
    headers: Mapping[str, Any] | None = None,
) -> None:
    """The member must be as good as the others for so many seconds, or AetherError (``worse``).

    ``path``: a path of the application that is asked, too, with ``headers``; or empty.
    """
    session.observe()
    since = session.last_event_time()
    began = time.monotonic()
    members = [session.endpoint_of(member) for member in able(session)]
    health = session.dialect.HEALTH
    asked = {health: Requests(session.client, members, health, {})}
    if path:
        probes = Requests(session.client, applications(session), path, headers or {})
        asked[probes.path] = probes
    troubled = Lasting()

    def trouble(look: Look, now: float) -> str:
        answers = {where: requests.between(now - WINDOW) for where, requests in asked.items()}
        found = [slower(node, told) for told in answers.values()]
        if look.reliable and look.members[node].in_sync:
            failed = [e for e in lasting_failures(session.events_after(since)) if e.node == node]
            found += ["%s does not start on %s (%s)" % (e.artifact, node, e.reason) for e in failed]
            found.append(fuller(node, _heaps(session)))
        else:
            found.append("%s is not in sync" % node)
        found += [unproven(told, [node], where) for where, told in answers.items()]
        return next(filter(None, found), "")

    def poll() -> Polled:
        look, now = session.observe(), time.monotonic()
        found = trouble(look, now)
        if troubled.has_lasted(found, PATIENCE):
            raise _worse(node, found)
        if found or now - began < seconds:
            return False, found or "%s is on trial" % node
        instances = look.witness.instances
        idle = ", ".join(i.artifact for i in instances if i.node == node and i.state != ACTIVE)
        return not idle, "%s does not run %s yet" % (node, idle) if idle else ""

    with ExitStack() as asking:
        for requests in asked.values():
            asking.enter_context(requests)
        waited = session.wait(poll, seconds + SLICES_START_WITHIN)
    if not waited.met:
        raise _worse(node, waited.last)
    untried = untried_slices(session.last, node)
    if untried and seconds:  # without seconds, the real trial follows
        session.warnings.append(with_code(untried, "untried_slices"))


def untried_slices(look: Look, node: str) -> str:
    """Say which slices other members ran for the canary. Empty if it runs them all."""
    layout = look.layout
    running = [artifact for artifact in sorted(layout.hosts) if layout.active(artifact)]
    elsewhere = [artifact for artifact in running if node not in layout.active(artifact)]
    if not elsewhere:
        return ""
    what = "no slice" if elsewhere == running else f"no instance of {some(elsewhere)}"
    return (
        f"The canary {node} ran {what}. Other members answered for it, so its trial does not show"
        " that the whole application works there."
    )


def _worse(node: str, why: str) -> AetherError:
    return AetherError("worse", "The trial has failed: %s." % why, node=node)


def applications(session: Session) -> list[Endpoint]:
    """Where the application is asked: on each member that tells its port."""
    told = member_settings(session)
    return [at_port(session.endpoint_of(known.member), known.port) for known in told]


def slower(node: str, answers: Collection[Answered]) -> str:
    """Why the member answers worse than the others. Empty if it does not."""
    own = counted(a for a in answers if a.member == node)
    others = counted(a for a in answers if a.member != node)
    found = worse(others, own, "others") if own.requests and others.requests else ""
    return "%s answers worse than the others: %s" % (node, found) if found else ""


def _heaps(session: Session) -> list[Load]:
    """Read the heaps with their garbage, which PATIENCE outlasts."""
    gauges, _unread = ask_members(session, able(session), session.dialect.read_load)
    return [Load(node, heap=own["heap"]) for node, own in gauges.items() if (own["heap"] or 0) > 0]


def fuller(node: str, loads: Collection[Load]) -> str:
    """Why its heap is worse than those of the others. Empty if it is not."""
    heaps = {load.node: load.heap for load in loads if load.heap is not None}
    own, others = heaps.pop(node, 0.0), max(heaps.values(), default=1.0)
    text = "the heap of %s is %.0f %% full (others: at most %.0f %%)"
    return text % (node, 100 * own, 100 * others) if own > others + FULLER else ""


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
    return {**result, "probes": counted(probes.between(0.0)).as_data()} if others else result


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
