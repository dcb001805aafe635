# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Asks all members of the cluster when somebody wants the metrics.

With a timer of its own, its numbers could be two intervals old.
"""

from __future__ import annotations

import contextvars
import sys
import threading
import time
from collections.abc import Mapping
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from aether.api.client import Endpoint, EndpointTrouble
from aether.api.deadlines import within
from aether.api.minting import by_hand, times_of
from aether.basics.errors import AetherError
from aether.cluster.failures import Event
from aether.cluster.model import View
from aether.cluster.routes import MemberRoutes, routing_of
from aether.cluster.standby import prevailing
from aether.generations.session import Session
from aether.operations.routes import with_delivery
from aether.saving.keepers import ask_keepers
from prometheus_client.core import CounterMetricFamily, GaugeMetricFamily

from .metrics import COUNTERS, FORMER, METRICS
from .values import Samples, of_answer, of_certificate, of_keepers, of_look, of_routing

# Seconds until the connection is renewed: a client certificate from the secret is only valid for an
# hour, and one in a file may have been replaced.
RENEWAL = 600.0
STOPPED = ("aether_cluster_stopped", True)


class Watcher:
    """A collector of the client library of Prometheus, for one cluster.

    ``config``: ``cluster``, the label of all metrics; ``options``, connection options as for the
    modules; ``keeper_port``, that of the keepers on the members' hosts, 0 without keepers. It takes
    ``timeout`` seconds at most: a member that has not answered all requests by then counts as
    hanging, and does not delay the others.
    """

    def __init__(self, config: Mapping[str, Any]):
        self._config, timeout = config, config["timeout"]
        times = {"connect_timeout": timeout / 4, "read_timeout": timeout / 2}
        self._options = {**config["options"], **times}
        self._lock, self._ended = threading.Lock(), 0.0
        self._metrics: list[Any] = []
        self._observations = self._failures = 0
        self._last_success: float | None = None
        self._leaderless_since: float | None = None
        self._generation = ""  # of the members that answered last
        self._logged: dict[str, str] = {}
        self._connect()

    def _connect(self) -> None:
        """A connection that cannot write. Raises AetherError for wrong options."""
        self.session, self._born = Session(self._options, check_mode=True), time.monotonic()

    def collect(self) -> list[Any]:
        """Who asks while the members are asked shares the result."""
        asked = time.monotonic()
        with self._lock:
            if self._ended < asked:
                self._metrics = self._measure()
                self._ended = time.monotonic()
            return self._metrics

    def _measure(self) -> list[Any]:
        kinds = ((GaugeMetricFamily, METRICS), (CounterMetricFamily, COUNTERS))
        families = {
            name: kind(name, text, labels=("cluster", *labels))
            for kind, metrics in kinds
            for name, (text, labels) in metrics.items()
        }
        for name, value, *labels in self._observe():
            if value is not None:
                families[name].add_metric((self._config["cluster"], *labels), float(value))
        for former, name in FORMER.items():
            families[former] = GaugeMetricFamily(former, "Old name of %s" % name)
            samples = [sample._replace(name=former) for sample in families[name].samples]
            families[former].samples = samples
        return list(families.values())

    def _observe(self) -> Samples:
        start, samples = time.monotonic(), Samples()
        self._observations += 1
        try:
            with within(self._config["timeout"]):
                samples = self._ask()
        except AetherError as error:
            self._report({"cluster": error.message})
        if STOPPED in samples:
            self._last_success = time.time()
            self._born = -RENEWAL  # it may come back with another API
        elif ("aether_member_up", True) in [sample[:2] for sample in samples]:
            self._last_success = time.time()
        else:
            self._failures += 1
            self._born = -RENEWAL  # the certificates may be old, or the members have another API
        return [
            *samples,
            ("aether_exporter_observation_seconds", time.monotonic() - start),
            ("aether_exporter_last_success_timestamp_seconds", self._last_success),
            ("aether_exporter_observations_total", self._observations),
            ("aether_exporter_failures_total", self._failures),
        ]

    def _ask(self) -> Samples:
        if time.monotonic() - self._born > RENEWAL:
            self.session.client.close()
            self._connect()
        session, client, dialect = self.session, self.session.client, self.session.dialect
        samples, troubles = Samples(), {}
        events: list[Event] = []
        routes: dict[str, MemberRoutes] = {}

        def ask(endpoint: Endpoint) -> View:
            """Ask one member for everything."""
            start, load, certificate = time.monotonic(), {}, {}
            view: View = dialect.read_view(client, endpoint)
            trouble = view.trouble
            if view.answers:
                try:
                    load = dialect.read_load(client, endpoint)
                    certificate = dialect.certificate(client, endpoint)
                    if dialect.SHOWS_STATE and (view.leader == view.id or not dialect.HAS_ONE_LOG):
                        events.extend(dialect.slice_events(client, endpoint))
                    if dialect.TOPOLOGY and view.targets:
                        routes[view.id] = dialect.member_routes(client, endpoint)
                except EndpointTrouble as error:
                    trouble = error.trouble
                samples.extend(of_answer(view, time.monotonic() - start, load, certificate))
            troubles[view.name or view.endpoint] = trouble.text if trouble else ""
            return view

        port = self._config["keeper_port"] if dialect.SHOWS_STATE else 0
        with ThreadPoolExecutor(max_workers=1) as pool:
            in_time = contextvars.copy_context().run  # with the deadline of this thread
            keepers = pool.submit(in_time, ask_keepers, session.endpoints, port) if port else None
            look = session.gathered(client.ask_all(ask))
        self._report(troubles)
        members, leader = look.members, look.leader
        samples = [sample for sample in samples if sample[2] in members]
        samples += of_look(look, events)
        samples += of_routing(with_delivery(session, routing_of(look, routes, unread={})))
        if dialect.HAS_LEADER:
            samples += [("aether_member_leads", node == leader, node) for node in members]
            since = None if leader else self._leaderless_since or time.time()
            self._leaderless_since = since
            samples.append(("aether_cluster_leaderless_since_timestamp_seconds", since))
        for path in client.own_files:
            samples += of_certificate(by_hand(times_of(path)), file=path)
        reports = keepers.result() if keepers else {}
        if not look.answering and prevailing(r.standby for r in reports.values()).is_stopped:
            self._leaderless_since = None
            return [STOPPED]  # without the other metrics, no alert fires
        if keepers:
            samples += of_keepers(look.ids, reports)
        if look.answering:
            self._generation = session.generation.name
        known = [report.generation for report in reports.values() if report.generation]
        advice = session.generation_also_if_down(look, known or [self._generation]).advice
        ended = advice.ended(look, reports)
        samples += [("aether_member_ended", is_so, node) for node, is_so in ended.items()]
        return [*samples, ("aether_cluster_halted", advice.is_halted(look))]

    def _report(self, troubles: Mapping[str, str]) -> None:
        """Log new errors, and members that answer again."""
        for name, text in troubles.items():
            if text != self._logged.get(name, ""):
                print("%s: %s" % (name, text or "answers."), file=sys.stderr)
        self._logged = dict(troubles)
