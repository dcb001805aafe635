# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Waits after a start or a stop: for the seats, the slices, and the copies of the data."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from contextlib import contextmanager

from ....api.client import Client, Endpoint, EndpointTrouble
from ....api.management.api import API
from ....api.reading import read
from ....basics.causes import explain, in_words
from ....basics.errors import AetherError
from ....basics.findings import LABEL, Finding, about
from ....basics.waiting import SOON, Polled, Waited
from ....cluster.look import Look
from ....cluster.members.seats import Seats
from ....cluster.report import short
from ...data.whole_copies import wait_for_copies
from ...session import Session
from .balancer import PlaceInBalancer
from .member_process import MemberProcess

# Seconds
SEAT_TIMEOUT = 150.0
SLICES_TIMEOUT = 60.0
COPIES_TIMEOUT = 300.0
MOST_CURES = 3  # beyond one for each member, because a new copy may be damaged again

SUMMARY = "lifecycle"  # a component that is down whenever the node is not ready
OF_NETWORK = frozenset({"consensus", "quorum"})
CHECK_NETWORK = "Check the network between the hosts with the playbook preflight."
BUSY = "A node that starts on busy processors can stay unready for minutes, so lower that load."


def wait_for_seats(
    session: Session, names: Collection[str], count: int = 0, timeout: float = SEAT_TIMEOUT
) -> Waited:
    """Wait until these members are healthy voters, of ``count`` if that is given.

    Raises AetherError (``not_present``).
    """

    def poll() -> Polled:
        seats = Seats(session.observe())
        if seatless := ", ".join(name for name in names if name not in seats.seated):
            return False, f"Waiting for {seatless} to get a seat."
        is_resized = count in (0, len(seats.voters))
        return is_resized, f"Waiting for the cluster to have {count} seats."

    waited = session.wait(poll, timeout, longest_pause=SOON)
    if not waited.met:
        seated = Seats(session.last).seated
        causes = why_unready(session, [name for name in names if name not in seated])
        causes = causes or "The leader's journal says why."
        raise AetherError("not_present", f"After {waited.seconds:.0f} s: {waited.last} {causes}")
    return waited


def wait_until_dead(session: Session, name: str) -> None:
    """Wait until the leader has given up the member's process. Raises AetherError."""

    def poll() -> Polled:
        seats = Seats(session.observe())
        has_ended = bool(seats.voters) and name not in seats.heard
        return has_ended, f"Waiting for the leader to notice the end of {name}."

    waited = session.wait(poll, SEAT_TIMEOUT, longest_pause=SOON)
    if not waited.met:
        raise AetherError("still_present", f"After {waited.seconds:.0f} s: {waited.last}")


def wait_for_slices(session: Session, artifacts: Collection[str]) -> None:
    """Give these slices time for their instances. The end of the playbook judges them."""

    def poll() -> Polled:
        starting = ", ".join(map(short, _lacking_instances(session.observe(), artifacts)))
        return not starting, f"Waiting for the instances of {starting}."

    if artifacts:
        session.wait(poll, SLICES_TIMEOUT, longest_pause=SOON)


def _lacking_instances(look: Look, artifacts: Collection[str]) -> Iterator[str]:
    layout = look.layout
    for artifact in artifacts:
        serving = layout.on_duty.intersection(layout.active(artifact))
        if len(serving) < min(layout.targets.get(artifact, 0), len(layout.on_duty)):
            yield artifact


def wait_after_start(session: Session, name: str, artifacts: Collection[str]) -> None:
    """Wait for the slices and copies of a member that has its seat. Raises AetherError."""
    wait_for_slices(session, artifacts)
    seats = Seats(session.last)
    if any(seats.name(voter) != name for voter in seats.vacant):
        return  # a later start brings the missing copies
    wait_for_whole_copies(session)
    wait_for_seats(session, [name])  # its launcher may have ended it because of a damaged copy


def wait_for_whole_copies(session: Session) -> None:
    """Wait until each partition has its copies, and restart each member with a faulty one.

    Raises AetherError with the code of the first finding that stays.
    """
    for cures_left in range(len(session.members) + MOST_CURES, -1, -1):
        findings = wait_for_copies(session, session.observe(), COPIES_TIMEOUT)
        if not findings:
            return
        curable = [finding for finding in findings if finding.play]
        if not (curable and cures_left and _cure(session, curable[0])):
            break
    raise AetherError(findings[0].code, f"No further member is changed. {explain(findings)}")


def _cure(session: Session, fault: Finding) -> bool:
    """Restart a member as it is. False if the task cannot reach its host."""
    name = str(fault.node)
    with on_host_of(session, name) as balancer:
        if session.on_host is None:
            return False
        session.say(f"{fault.problem} So {name} restarts.")
        if balancer:
            balancer.leave()
        try:
            MemberProcess(session, name).end_and({"state": "restarted"})
            wait_for_seats(session, [name])
        finally:
            if balancer:
                balancer.remove_mark()
    return True


@contextmanager
def on_host_of(session: Session, name: str) -> Iterator[PlaceInBalancer | None]:
    """Let ``session.on_host`` lead to this member's host, or be None if that is unknown."""
    previous = session.on_host
    host = session.host_of_member(name) if session.host_of_member else None
    session.on_host = host.run if host else None
    try:
        yield PlaceInBalancer(session, name, host.graceful) if host and host.graceful else None
    finally:
        session.on_host = previous


def why_unready(session: Session, names: Collection[str]) -> str:
    """Say for an error why nodes are not ready: by their components, and their hosts' load."""
    findings = [_of_node(session, name) for name in names]
    return " ".join(filter(None, [in_words(findings), *_of_load(session, names)]))


def _of_node(session: Session, name: str) -> Finding:
    try:
        failing = session.ask(name, _read_failing_components)
    except (AetherError, EndpointTrouble):
        return about(name, "not_present", "the node does not answer. Its journal says why.", LABEL)
    if not failing:
        return about(name, "not_present", "the node names no cause. Read its journal.", LABEL)
    components = ", ".join(f"{component} ({detail})" for component, detail in failing.items())
    remedy = "" if OF_NETWORK.isdisjoint(failing) else CHECK_NETWORK
    return about(name, "not_present", f"the node waits for {components}.", LABEL, remedy=remedy)


def _read_failing_components(client: Client, endpoint: Endpoint) -> dict[str, str]:
    """Map each component that is down to the node's reason."""
    answer = read(client, endpoint, API.HEALTH, accept=(200, 503))
    return {
        component.sentence("name"): component.sentence("detail")
        for component in answer.objects("components")
        if component.text("status") != "UP" and component.text("name") != SUMMARY
    }


def _of_load(session: Session, names: Collection[str]) -> Iterator[str]:
    """Yield the load of the hosts that tell it, and advice if one is busy."""
    loads = []
    is_busy = False
    for name in names:
        host = session.host_of_member(name) if session.host_of_member else None
        result = host.run("_aether_service", {"node_id": name, "timeout": 0}) if host else {}
        start = result.get("start") or {}
        if "load" in start:
            loads.append(f"{start['load']:.1f} on the {start['cores']} cores of {name}")
            is_busy = is_busy or start["load"] > start["cores"]
    if loads:
        yield f"The load average is {', '.join(loads)}."
    if is_busy:
        yield BUSY
