# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Switchovers between two clusters of real nodes. No request may fail."""

from __future__ import annotations

import contextlib
import os
import time
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from functools import partial

import judge
from blue_green import MANAGEMENT, BlueGreen, direction, printed_options
from built import Application
from client import REQUESTS_PER_SECOND, Ask, Requests, send
from cluster import MEASURED, SMALL, Cluster, ScenarioFailed, TargetMissed, ids
from lab import Result
from probes import Outcome, Probes
from serving import VARIABLES, deploy_options, new_messages, settled_losses
from several_slices import chosen

ROLLBACK_WITHIN = 20.0  # seconds
OTHER = {"blue": "green", "green": "blue"}


@dataclass
class Pair:
    """Two clusters, of which ``active`` serves the application."""

    cluster: Cluster
    sides: BlueGreen
    application: Application
    active: str = "blue"

    @property
    def idle(self) -> str:
        return OTHER[self.active]

    def play(self, name: str, *words: str) -> Result:
        options = [*self.cluster.settings.play_options, *words]
        with self.sides:
            return self.cluster.lab.play(name, None, *options, ok=None, **SMALL, **VARIABLES)

    def next_version(self, broken: str = "") -> tuple[Application, Sequence[str]]:
        self.cluster.turns["switchover"] += 1
        major = 2 + self.cluster.turns["switchover"] % 8
        version = self.application.version(major, self.cluster.lab.folder, broken)
        return version, deploy_options(version)

    def measure(
        self,
        what: str,
        *words: str,
        failing_with: str = "",
        servers: Sequence[str] = (),
        runs: Application | None = None,
        within: float = float("inf"),
        rate: float = REQUESTS_PER_SECOND,
        check: Callable[[Requests], list[str]] | None = None,
    ) -> Result:
        """Switch to the idle side under requests, and report it.

        ``failing_with``: a part of the output of a play that must fail, and leave the traffic.
        ``check``: returns further faults in what the client has seen.
        """
        messages = new_messages(self.cluster)
        asks = messages.among(self.application.requests)
        with Requests(servers or self.sides.servers, asks=asks, rate=rate) as requests:
            result = self.play("switchover", *direction(self.idle), *words)
            time.sleep(self.cluster.settings.linger)
        faults = check(requests) if check else []
        if not result.code:
            self.active = self.idle
        if failing_with and not (result.code and failing_with in result.text):
            faults.append(f"the play did not fail with {failing_with}")
        if result.code and not failing_with:
            faults.append(f"the play failed: {judge.reason(result.output)}")
        if result.seconds > within:
            faults.append(f"it took more than {within:.0f} s")
        probes = Probes()
        lasting = list(self.faults(runs, probes))[:1]
        failed = requests.failed + len(probes.failures)
        if failed:
            faults.append(f"{failed} requests failed")
        if lost := settled_losses(messages):
            faults.append(f"{len(lost)} messages were lost")
        faults += lasting
        record = {
            **dict.fromkeys(MEASURED),
            "what": f"`switchover`: {what}",
            "application": self.application.name,
            "ended": "; ".join(faults) or "well",
            "seconds": round(result.seconds, 1),
            "requests": requests.sent + probes.sent,
            "failed_requests": failed,
            **messages.figures(lost),
        }
        name = time.strftime("%H%M%S switchover ") + what
        self.cluster.keep(name, result.output, record, *requests.failures, *map(str, lost))
        self.cluster.settings.report(record)
        if faults:
            raise ScenarioFailed(record["ended"])
        return result

    def faults(
        self, runs: Application | None = None, probes: Probes | None = None
    ) -> Iterator[str]:
        """Ask every keeper, and every route on each member of the active side."""
        ready = self.sides.ready()
        if ready != self.sides.only(self.active):
            yield f"ready members: {ready}"
        probes = probes or Probes()
        for ask in self.application.requests:
            if probes.failing(self.sides.addresses(self.active), partial(ask_each, ask)):
                yield f"{ask.path} did not answer on every member"
        shown = send(self.sides.addresses(self.active, MANAGEMENT)[0], "GET", "/api/slices").text
        for artifact in runs.slices if runs else ():
            if artifact not in shown:
                yield f"{artifact} does not run"


def ask_each(ask: Ask, members: Sequence[str]) -> Iterator[Outcome]:
    for member in members:
        answer = ask.send(member)
        yield member, "" if ask.accepts(answer) else f"{ask.path} {answer}"


def new_pair(cluster: Cluster, application: Application, **of_blue: str) -> Pair:
    cluster.wipe()
    pair = Pair(cluster, BlueGreen(cluster.lab, ids(3), ids(3)), application)
    pair.sides.wipe()
    pair.sides.variables["blue"] = of_blue
    cluster.pair = pair
    for name, words in (("site", ()), ("deploy", deploy_options(application))):
        result = pair.play(name, "-e", "aether_group=blue", *words)
        if result.code:
            cluster.keep(f"{name} before a switchover", result.output)
            raise ScenarioFailed(f"{name} had to come first: {judge.reason(result.output)}")
    return pair


def serving_pair(cluster: Cluster) -> Pair:
    """Provide three members that serve. Those of the last scenario are used again."""
    pair = cluster.pair
    if pair and pair.sides.hosts[pair.active] == ids(3) and not any(pair.faults()):
        if not pair.sides.processes(pair.idle):
            pair.sides.hosts[pair.idle] = ids(3)
        return pair
    return new_pair(cluster, chosen(cluster))


def switchover_resize(cluster: Cluster) -> None:
    """From 3 members to 5 on shared hosts, and back."""
    pair = serving_pair(cluster)
    pair.sides.hosts[pair.idle] = ids(5)
    pair.measure("3 to 5 on shared hosts")
    pair.measure("5 to 3 on shared hosts")


def switchover_new_version(cluster: Cluster) -> None:
    """The target gets a new version of all slices."""
    pair = serving_pair(cluster)
    version, options = pair.next_version()
    pair.measure("a new version of all slices", *options, runs=version)


def switchover_bad_version(cluster: Cluster) -> None:
    """A version that cannot start gets no traffic."""
    pair = serving_pair(cluster)
    _version, options = pair.next_version(broken=next(iter(pair.application.slices)))
    pair.measure("a version that cannot start", *options, failing_with="Applying the blueprint")


def switchover_no_balancer(cluster: Cluster) -> None:
    """HAProxy lacks the target."""
    pair = serving_pair(cluster)
    servers = pair.sides.addresses(pair.active)
    pair.measure("the balancer lacks the target", servers=servers, failing_with="[no_balancer]")


def switchover_rollback(cluster: Cluster) -> None:
    """The printed command returns the traffic to a source that was kept."""
    pair = serving_pair(cluster)
    result = pair.measure("the source is kept", "-e", "aether_keep_source=true")
    options = printed_options(result.output, "To roll back:")
    pair.measure("rollback to a source that was kept", *options, within=ROLLBACK_WITHIN)


def switchover_upgrade(cluster: Cluster) -> None:
    """From the JAR in AETHER_PREVIOUS_JAR to --jar, on separate hosts, with --slice."""
    previous = os.environ.get("AETHER_PREVIOUS_JAR")
    if not previous:
        raise ScenarioFailed("set AETHER_PREVIOUS_JAR to the JAR of an earlier Aether version")
    if cluster.settings.topics:
        raise TargetMissed("this scenario runs the slice of --slice: leave out --topics")
    application = Application(cluster.blueprint, (cluster.slice.jar.parent,), cluster.slice.route)
    with contextlib.ExitStack() as afterwards:
        afterwards.callback(cluster.wipe)
        pair = new_pair(cluster, application, aether_jar=os.path.abspath(previous))
        pair.sides.hosts["green"] = ids(6)[3:]
        pair.measure("from the previous Aether version, on separate hosts")


SCENARIOS = (
    switchover_resize,
    switchover_new_version,
    switchover_bad_version,
    switchover_no_balancer,
    switchover_rollback,
    switchover_upgrade,
)
