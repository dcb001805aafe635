# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Asks the members and the keepers of one cluster: the only one, or a side of a blue-green pair."""

from __future__ import annotations

import contextvars
import sys
import time
from collections import defaultdict
from collections.abc import Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from statistics import mode
from typing import Any

from aether.api.application import ask_each_once
from aether.api.client import Endpoint, EndpointTrouble
from aether.api.deadlines import within
from aether.api.endpoints import at_port
from aether.api.minting import by_hand, times_of
from aether.basics.errors import AetherError
from aether.basics.standby import Standby
from aether.cluster.applications.answers import Answered
from aether.cluster.applications.failures import Event
from aether.cluster.applications.routes import MemberRoutes, routing_of
from aether.cluster.look import Look
from aether.cluster.members.ids import name_in
from aether.cluster.members.verdict import damage_in
from aether.cluster.model import Trouble, View
from aether.cluster.operator_warnings import OperatorWarning
from aether.cluster.standby import prevailing
from aether.operations.data.whole_copies import data_findings
from aether.operations.routes import with_delivery
from aether.operations.session import Session
from aether.operations.status.member_advice import ended, is_halted
from aether.saving.keepers import ask_keepers

from .addresses import Addresses
from .load import Meter, of_counters, of_gauges
from .restarts import Restarts
from .roster import KeepersWord, Roster, with_hearsay
from .values import (
    Samples,
    of_certificate,
    of_copies,
    of_keepers,
    of_look,
    of_probe,
    of_routing,
    of_warnings,
)

# Seconds until the connection is renewed: a certificate in a file may have been replaced.
RENEWAL = 600.0
HEARSAY = "The exporter has no address at which it answers. The other members are connected to it."


@dataclass(frozen=True)
class Observation:
    """The result of one status poll."""

    samples: Samples = field(default_factory=list)
    note: Standby | None = None  # None if no keeper answers
    healthy_members: int = 0

    @property
    def is_answered(self) -> bool:
        return ("aether_member_up", True) in [sample[:2] for sample in self.samples]


class Side:
    """One cluster.

    ``config``: ``options``, connection options as for the modules; ``keeper_port``, that of the
    keepers on the members' hosts, 0 without keepers; ``probe``, the ``path`` and ``headers`` of a
    request to the application, with ``application_ports`` by member.

    A poll takes ``timeout`` seconds at most: a member that has not answered all requests by then
    counts as hanging, and delays no other.
    """

    def __init__(self, config: Mapping[str, Any], timeout: float):
        self._timeout = timeout
        self._keeper_port = config["keeper_port"]
        self._probe = config.get("probe")
        self._application_ports = config.get("application_ports", {})
        times = {"connect_timeout": timeout / 4, "read_timeout": timeout / 2}
        self._options = {**config["options"], **times}
        self._leaderless_since: float | None = None
        self._meters: dict[Endpoint, Meter] = defaultdict(Meter)
        self._restarts = Restarts()
        self._cpu_limits: dict[str, float | None] = {}
        self._logged: dict[str, str] = {}
        self._names: set[str] = set()  # of the members in the ids of processes
        self._connect()
        self._addresses = Addresses(self.session.endpoints)
        self._roster = Roster(self.session.members)

    def _connect(self, **changed_options: Any) -> None:
        """A connection that cannot write. Raises AetherError for wrong options."""
        self.session = Session({**self._options, **changed_options}, check_mode=True)
        self.session.client.names.update(self._names)
        self._born = time.monotonic()

    def observe(self) -> Observation:
        observation = Observation()
        try:
            with within(self._timeout):
                observation = self._ask()
        except AetherError as error:
            self._report({"cluster": error.message})
        if not observation.is_answered:
            self._born = -RENEWAL  # the certificates may be old
        return observation

    def _ask(self) -> Observation:
        endpoints = self._addresses.endpoints
        if time.monotonic() - self._born > RENEWAL or {*endpoints} != {*self.session.endpoints}:
            self.session.client.close()
            self._connect(endpoints=list(map(str, endpoints)), members=None)
        session, client, dialect = self.session, self.session.client, self.session.dialect
        samples, troubles = Samples(), {}
        events: list[Event] = []
        warnings: list[OperatorWarning] = []
        routes: dict[str, MemberRoutes] = {}

        def ask(endpoint: Endpoint) -> View:
            """Ask one member for everything."""
            start = time.monotonic()
            view: View = dialect.read_view(client, endpoint)
            trouble = view.trouble
            if view.answers:
                # First, because a busy member may not answer everything in time.
                of_load, trouble = self._ask_load(endpoint, view)
                samples.extend(of_load)
                try:
                    samples.extend(of_certificate(dialect.certificate(client, endpoint), view.id))
                    if view.leader == view.id:
                        events.extend(dialect.slice_events(client, endpoint))
                    if view.targets:
                        routes[view.id] = dialect.member_routes(client, endpoint)
                    if view.leader == view.id:
                        warnings.extend(dialect.operator_warnings(client, endpoint))
                except EndpointTrouble as error:
                    trouble = error.trouble
                samples.append(("aether_member_answer_seconds", time.monotonic() - start, view.id))
            troubles[view.name or view.endpoint] = trouble.text if trouble else ""
            return view

        port = self._keeper_port
        with ThreadPoolExecutor(max_workers=2) as pool:
            in_time = contextvars.copy_context().run  # with the deadline of this thread
            keepers = pool.submit(in_time, ask_keepers, session.endpoints, port) if port else None
            probes = pool.submit(contextvars.copy_context().run, self._ask_application)
            views = client.ask_all(ask)
        reports = keepers.result() if keepers else {}
        keepers_word = KeepersWord.of(reports.values())
        asked, look = self._follow_members(views, keepers_word)
        members, leader = look.members, look.leader
        reports = {node: report for node, report in reports.items() if node in members}
        heard = {view.id for view in look.answering} - {view.id for view in asked.answering}
        troubles.update(dict.fromkeys(heard, HEARSAY))
        for answer in probes.result():
            samples.extend(of_probe(answer))
            troubles[f"The application on {answer.member}"] = answer.problem
        self._report(troubles)
        samples = [sample for sample in samples if sample[2] in members]
        samples += of_look(look, events, heard)
        samples += of_warnings(asked, warnings)
        self._restarts.follow(asked, keepers_word)
        self._restarts.follow_services(reports, keepers_word)
        counts = self._restarts.counts
        samples += [("aether_member_restarts_total", counts[node], node) for node in members]
        if keepers_word.members:
            samples.append(("aether_cluster_locked", keepers_word.is_locked))
        self._cpu_limits.update({node: report.cpu_limit for node, report in reports.items()})
        samples += of_routing(with_delivery(session, routing_of(asked, routes, unread={})))
        samples += [("aether_member_leads", node == leader, node) for node in members]
        since = None if leader else self._leaderless_since or time.time()
        self._leaderless_since = since
        samples.append(("aether_cluster_leaderless_since_timestamp_seconds", since))
        for path in client.own_files:
            samples += of_certificate(by_hand(times_of(path)), file=path)
        note = prevailing(report.standby for report in reports.values()) if reports else None
        if note and not note.gets_traffic:
            self._leaderless_since = None
        if keepers:
            samples += of_keepers(
                [str(v.name) for v in asked.views if v.name not in heard], reports
            )
        has_ended = ended(asked, reports.keys() - heard)
        samples += [("aether_member_ended", is_so, node) for node, is_so in has_ended.items()]
        samples.append(("aether_cluster_halted", is_halted(asked)))
        # A member that hangs uses up the time of the poll, and has an alert of its own.
        is_late = any(view.trouble and view.trouble.kind == "hanging" for view in asked.views)
        if asked.holds("majority") and not is_late:
            told = damage_in(report.verdict for report in reports.values())
            samples += of_copies(data_findings(session, asked, told=told), heard)
        return Observation(samples, note, look.have)

    def _learn_names(self, views: Sequence[View]) -> bool:
        """Take n4-7 for a process of n4 from now on. Tell whether these views lacked a name."""
        for processes in filter(None, (view.processes for view in views)):
            self._names.update(map(name_in, (*processes.live, *processes.voters)))
        new = self._names - self.session.client.names
        self.session.client.names.update(new)
        return bool(new)

    def _follow_members(self, views: Sequence[View], keepers: KeepersWord) -> tuple[Look, Look]:
        """Find out who the members are now. Returns their own answers, and those with hearsay."""
        roster = self._roster
        if not self._learn_names(views):  # else the roster would take an id for a member
            roster.follow(views, keepers)
        self._addresses.follow(views, keepers.endpoints, roster.listed)
        self.session.members = roster.members
        asked = self.session.gathered([view for view in views if view.name in roster.members])
        return asked, with_hearsay(asked, self._addresses.unknown(asked, keepers.leaving))

    def _ask_load(self, endpoint: Endpoint, view: View) -> tuple[Samples, Trouble | None]:
        """Read the counters and the gauges of a member. One may fail without the other."""
        client = self.session.client
        dialect = self.session.dialect
        samples = Samples()
        trouble = None
        try:
            counters = dialect.read_counters(client, endpoint)
            usage = self._meters[endpoint].usage_until(counters)
            samples += of_counters(view, counters, usage, self._cpu_limits.get(view.id))
        except EndpointTrouble as error:
            trouble = error.trouble
        try:
            samples += of_gauges(view.id, dialect.read_load(client, endpoint))
        except EndpointTrouble as error:
            trouble = error.trouble
        return samples, trouble

    def _ask_application(self) -> list[Answered]:
        if not self._probe:
            return []
        usual_port = mode(self._application_ports.values())  # for a member that has joined since
        endpoints = [
            at_port(endpoint, self._application_ports.get(endpoint.name, usual_port))
            for endpoint in self.session.endpoints
        ]
        return ask_each_once(self.session.client, endpoints, **self._probe)

    def _report(self, troubles: Mapping[str, str]) -> None:
        """Log new errors, and members that answer again."""
        for name, text in troubles.items():
            if text != self._logged.get(name, ""):
                line = f"{name}: {text or 'answers.'}"
                print(self.session.client.cleaner.text(line), file=sys.stderr)
        self._logged = dict(troubles)
