# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A cluster that serves an application behind HAProxy, and what its clients see of plays."""

from __future__ import annotations

import contextlib
import json
import time
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field

import judge
from balancer import has_keeper
from built import Application
from client import Requests
from cluster import APPLICATION_PORT, MEASURED, Cluster, ScenarioFailed, TargetMissed, ids
from reachable import loaded_routes, lost_routes
from several_slices import chosen

VARIABLES = {"aether_graceful": True, "aether_keeper": True, "aether_yes": True}
MOST_FAILED = 2  # requests for each member that stops
PRINTED = 12  # failed requests; the file seen.txt has all


@contextlib.contextmanager
def serving(cluster: Cluster, size: int) -> Iterator[None]:
    """Provide so many members with keepers, which run the application as its blueprint says.

    Forming takes minutes, so a cluster that works again after a failure is kept.
    """
    previous = cluster.lab.variables
    cluster.lab.variables = VARIABLES
    try:
        cluster.prepare(size, with_state=False)
        if not all(map(has_keeper, cluster.addresses(cluster.members, APPLICATION_PORT))):
            cluster.play_first("keeper", cluster.members)
        cluster.deployed = cluster.deployed or chosen(cluster)
        if not cluster.deployed.slices.items() <= counts(cluster).items():
            deploy_afresh(cluster, cluster.deployed)
        yield
    except (AssertionError, OSError) as failure:
        if cluster.deployed and works_again(cluster):
            raise TargetMissed(str(failure)) from failure
        raise ScenarioFailed(str(failure)) from failure
    finally:
        cluster.lab.variables = previous


def deploy_afresh(cluster: Cluster, application: Application) -> None:
    """Remove it first if it runs: extra instances of an earlier scenario may need restarts.

    Stale entries of the removed version would disturb its own deployment, so another one follows.
    """
    if counts(cluster):
        blueprint = extra_vars(aether_blueprint=application.blueprint["id"])
        cluster.play_first("undeploy", cluster.members, *blueprint)
        application = another_version(cluster)
    cluster.play_first("deploy", cluster.members, *deploy_options(application))
    cluster.deployed = application


def another_version(cluster: Cluster) -> Application:
    major = 2 + cluster.turns["version"] % 8  # it has to be one digit
    cluster.turns["version"] += 1
    return chosen(cluster).version(major, cluster.lab.folder)


def works_again(cluster: Cluster) -> bool:
    """Repair the cluster with the play site if it needs that, and tell whether it serves."""
    with contextlib.suppress(AssertionError):
        if not cluster.faults(cluster.members) and not any(unanswered(cluster)):
            return True
    return cluster.play("site", cluster.members).code == 0


def extra_vars(**values: object) -> tuple[str, str]:
    return "-e", json.dumps(values, default=str)


def deploy_options(application: Application) -> tuple[str, str]:
    return extra_vars(aether_blueprint=application.file, aether_jars=application.folders)


def counts(cluster: Cluster) -> dict[str, int]:
    """Return the wanted instances of each slice, without entries of previous versions."""
    slices = cluster.lab.get(cluster.members["n1"], "/api/slices").get("slices", [])
    return {
        entry["artifact"]: entry["targetInstances"]
        for entry in slices
        if entry["artifact"].endswith(f":{entry.get('version')}")
    }


def unanswered(cluster: Cluster) -> Iterator[str]:
    """Ask every route on every member, past the balancer, and yield what fails."""
    addresses = {node: cluster.lab.ips[host] for node, host in cluster.members.items()}
    for ask in chosen(cluster).requests:
        for node, address in addresses.items():
            answer = ask.send(f"{address}:{APPLICATION_PORT}")
            if not ask.accepts(answer):
                yield f"{ask.path} on {node}: {answer.status or answer}"
    yield from lost_routes(addresses, loaded_routes(addresses))


def attention(cluster: Cluster) -> str:
    """Run the play status, and return what it says needs attention."""
    result = cluster.play("status", cluster.members)
    if result.code:
        raise ScenarioFailed(f"status failed: {judge.reason(result.output)}")
    return result.text.partition("Needs attention:")[2].partition("PLAY RECAP")[0]


@dataclass
class Run:
    """One measurement. Requests may fail only within ``disturbances``, and only so many."""

    cluster: Cluster
    requests: Requests
    most_failed: float = float("inf")
    most_seconds: float = float("inf")  # in which a request fails
    faults: list[str] = field(default_factory=list)
    disturbances: list[tuple[float, float]] = field(default_factory=list)

    @contextlib.contextmanager
    def disturbed(self) -> Iterator[None]:
        began = self.requests.elapsed
        try:
            yield
        finally:
            self.disturbances.append((began, self.requests.elapsed))

    def play(self, name: str, *words: str) -> None:
        """Run a play that keeps the members. Its failure ends the measurement."""
        self.change(name, self.cluster.members, *words)

    def change(
        self, name: str, after: Mapping[str, str], *words: str, others: Sequence[str] = ()
    ) -> None:
        """Run a play after which there are these members. Its failure ends the measurement."""
        with self.disturbed():
            inventory = {**self.cluster.members, **after}
            result = self.cluster.play(name, inventory, *words, others=others)
        if result.code:
            raise ScenarioFailed(f"{name} failed: {judge.reason(result.output)}")
        self.cluster.members = dict(after)

    @property
    def seconds_with_failures(self) -> int:
        return len({int(sent) for sent, _why in self.requests.failures})

    def missed_targets(self) -> Iterator[str]:
        if self.requests.failed > self.most_failed:
            yield f"{self.requests.failed} failed requests, not {self.most_failed} at most"
        if self.seconds_with_failures > self.most_seconds:
            yield f"requests failed in {self.seconds_with_failures} seconds"
        at_rest = [sent for sent, _why in self.requests.failures if not self._is_disturbed(sent)]
        if at_rest:
            yield f"{len(at_rest)} requests failed afterwards"

    def _is_disturbed(self, moment: float) -> bool:
        return any(began <= moment <= ended for began, ended in self.disturbances)


@contextlib.contextmanager
def measured(cluster: Cluster, what: str) -> Iterator[Run]:
    """Report the block as one run. The client goes on for a while, then every route is asked."""
    lab = cluster.lab
    name = time.strftime("%H%M%S ") + what
    lab.more["ANSIBLE_LOG_PATH"] = str(cluster.folder_for(name) / "ansible.log")
    print(f"    log: {lab.more['ANSIBLE_LOG_PATH']}", flush=True)
    earlier_plays = len(lab.results)
    servers = [f"{lab.ips[host]}:{APPLICATION_PORT}" for host in ids(7)]
    with Requests(servers, asks=chosen(cluster).requests) as requests:
        run = Run(cluster, requests)
        try:
            yield run
            time.sleep(cluster.settings.linger)
            run.faults += cluster.faults(cluster.members)
            if lost := list(unanswered(cluster)):
                run.faults.append(f"{len(lost)} routes do not answer, such as {lost[0]}")
        except (AssertionError, OSError) as failure:
            run.faults.append(str(failure))
    del lab.more["ANSIBLE_LOG_PATH"]
    record = _record(run, what)
    failures = _failed_requests(run)
    output = "".join(result.output for result in lab.results[earlier_plays:])
    cluster.keep(name, output, record, *failures)
    for line in failures[:: len(failures) // PRINTED + 1]:
        print(f"      {line}", flush=True)
    cluster.settings.report(record)
    if record["ended"] != "well":
        raise ScenarioFailed(record["ended"])


def _record(run: Run, what: str) -> dict:
    return {
        **dict.fromkeys(MEASURED),
        "what": what,
        "application": chosen(run.cluster).name,
        "ended": "; ".join([*run.faults, *run.missed_targets()]) or "well",
        "seconds": round(sum(ended - began for began, ended in run.disturbances), 1),
        "requests": run.requests.sent,
        "failed_requests": run.requests.failed,
        "seconds_with_failures": run.seconds_with_failures,
    }


def _failed_requests(run: Run) -> list[str]:
    """Return time, host, route and answer of each."""
    hosts = {address: host for host, address in run.cluster.lab.ips.items()}
    return [
        " ".join(hosts.get(word, word) for word in why.split())
        for _sent, why in sorted(run.requests.failures)
    ]
