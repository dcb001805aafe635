# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Judges the own member all the time, for the health check, the launcher and the other keepers."""

from __future__ import annotations

import time
from dataclasses import replace

from aether.api.client import Client, Endpoint, EndpointTrouble
from aether.api.deadlines import within
from aether.api.management.own_answers import STATUS, of_node
from aether.basics.errors import AetherError
from aether.cluster.data.copies import AT_RISK, GOOD, Copies
from aether.cluster.members.judgement import COPY_BEHIND, NO_SEAT, OF_COPIES, faults_of
from aether.cluster.members.seats import Seats
from aether.cluster.members.verdict import Verdict, damage_in
from aether.host.installed.copy_logs import damaged_copies
from aether.host.installed.processes import last_processes
from aether.host.notes.maintenance import is_marked
from aether.operations.data.copy_reading import read_owners
from aether.operations.data.copy_watch import watch_of
from aether.operations.data.own_logs import read_own_logs
from aether.operations.session import Session

from .host import RENEWAL, Host, log
from .turn import Turn

# Seconds
INTERVAL, IN_A_HURRY = 2.0, 0.3
GLANCE_TIMEOUT, LOOK_TIMEOUT, COPIES_TIMEOUT = 3.0, 5.0, 15.0
SOON, SELDOM = 3.0, 30.0  # between two polls of all members; the pause doubles while all is calm
DOUBTED_FOR = 30.0  # after a fault; one broken partition must not keep a member out for good
ENDED, SILENT = "ended", "silent"


class Judge:
    """It has a thread and a session of its own, because the keeper's loop may wait for minutes.

    Its polls of the partitions also make each new owner serve, before a client has to ask.
    """

    def __init__(self, host: Host):
        self._host = host
        self._turn = Turn(host)
        self._glanced: object = ENDED
        self._polled_at = self._doubted_until = float("-inf")
        self._pause = SOON

    def run(self) -> None:
        while True:
            try:
                self._run_in_session()
            except (AetherError, OSError):  # the keeper's loop reports its own trouble
                self._host.do_others_serve = False
                self._publish(Verdict(), time.monotonic())
                time.sleep(INTERVAL)

    def _run_in_session(self) -> None:
        """Return when the session is old, or the node has started again."""
        opened_at = time.monotonic()
        run = self._host.run_of_node()
        with self._host.connect(check_mode=True) as session:
            while run == self._host.run_of_node() and time.monotonic() - opened_at < RENEWAL:
                self.round(session)
                time.sleep(IN_A_HURRY if self._turn.is_urgent else INTERVAL)

    def round(self, session: Session) -> None:
        """Ask the own node. Ask all members only after a change, or while something is wrong."""
        host = self._host
        began = time.monotonic()
        own = self._of_files()
        glance = self._glance(session, own)
        if glance != self._glanced or self._turn.is_wanted(own) or host.thawed_at > host.judged_at:
            polls_at_once = self._pause > SOON or self._turn.is_urgent
            self._pause = 0.0 if polls_at_once else SOON
        self._glanced = glance
        if glance == ENDED:
            self._publish(self._turn.while_away(own), began)
        elif began - self._polled_at >= self._pause:
            self._publish(self._poll(session, own), began)
            self._polled_at = time.monotonic()
            is_calm = host.verdict.faults.keys() <= {NO_SEAT}  # polls would slow down a joiner
            self._pause = min(SELDOM, max(SOON, 2 * self._pause)) if is_calm else SOON
        else:
            host.verdict = own

    def _of_files(self) -> Verdict:
        """Return the last verdict with what the files show now, or a new one for a new process."""
        earlier = self._host.verdict
        processes = last_processes(self._host.config.data)
        if not (processes and processes[-1].origin()):
            return earlier
        node_id = processes[-1].node_id
        if node_id != earlier.node_id:
            earlier = self._turn.while_away(Verdict(node_id))
        return replace(earlier, damaged=damaged_copies(self._host.config.data, node_id))

    def _glance(self, session: Session, own: Verdict) -> object:
        """Return something that changes whenever the member may have got a fault."""
        try:
            with within(GLANCE_TIMEOUT):
                return own.damaged, session.ask(self._host.me, _read_holdings)
        except EndpointTrouble as error:  # a JVM that hangs soon accepts no more connections
            is_refused = error.trouble.kind == "down" and not error.may_pass
            return ENDED if is_refused else SILENT

    def _poll(self, session: Session, own: Verdict) -> Verdict:
        host = self._host
        reports = host.other_keepers()  # first: see cluster/members/turns.py
        others = {member: report.verdict for member, report in reports.items() if report.verdict}
        with within(LOOK_TIMEOUT):
            look = session.observe()
        with within(COPIES_TIMEOUT):
            copies = watch_of(session).poll(look, damage_in([own, *others.values()]))
        seats = Seats(look)
        node_id = seats.ids.get(host.me, own.node_id)
        found = faults_of(host.me, look, copies, node_id)
        faults = {fault.code: fault.problem for fault in reversed(found)}
        is_conclusive = _is_conclusive(host.me, copies)
        if node_id == own.node_id and not is_conclusive:
            faults.update({code: own.faults[code] for code in OF_COPIES if code in own.faults})
        if faults or host.thawed_at > host.judged_at:
            self._doubted_until = time.monotonic() + DOUBTED_FOR
        is_compared = is_conclusive and (host.me in seats.seated or not copies.partitions)
        if not (faults or is_compared) and time.monotonic() < self._doubted_until:
            faults[COPY_BEHIND] = f"The copies on {host.me} are not yet compared with their owners."
        is_well = host.me in seats.seated and not faults
        verdict = replace(
            own,
            node_id=node_id,
            faults=faults,
            answers=True,
            serves=is_well and not is_marked(host.config.maintenance, host.config.node_run),
            is_whole=is_well and _has_copies(host.me, copies),
        )
        host.do_others_serve = any(other.serves for other in others.values())
        return self._turn.decide(verdict, seats, copies, reports)

    def _publish(self, verdict: Verdict, began: float) -> None:
        host = self._host
        if verdict.faults.keys() != host.verdict.faults.keys():
            log(" ".join(verdict.faults.values()) or f"{host.me} shows no fault any more.")
        if verdict.obstacle and verdict.obstacle != host.verdict.obstacle:
            log(f"{host.me} does not end yet. {verdict.obstacle}")
        host.verdict = verdict
        host.judged_at = began


def _read_holdings(client: Client, endpoint: Endpoint) -> object:
    """Read the node's logs, and the voters and the owners, which decide about their use."""
    status = of_node(client, endpoint, STATUS)
    voters = status.inner("voterReconfiguration").plain.get("installedVoters")
    stopped = {place: own.is_stopped for place, own in read_own_logs(client, endpoint).items()}
    owners = read_owners(client, endpoint) if stopped else {}
    return status.text("runtimeState"), voters, stopped, owners


def _is_conclusive(name: str, copies: Copies) -> bool:
    """Tell whether this poll would have shown each fault of the member's copies."""
    if copies.unread or any(partition.trouble for partition in copies.partitions):
        return False
    return name in copies.with_logs or not copies.partitions


def _has_copies(name: str, copies: Copies) -> bool:
    """Tell whether no copy is being built. One on a member that has ended does not count."""
    states = {copy.state for partition in copies.partitions for copy in partition.copies}
    return _is_conclusive(name, copies) and states <= {GOOD, AT_RISK}
