# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A cluster that serves an application behind HAProxy, and what its clients see of plays."""

from __future__ import annotations

import contextlib
import itertools
import json
import math
import time
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path

import judge
from api_keys import deploying
from autoscaler import Autoscaler
from balancer import has_keeper
from built import Application
from bursts import Event, describe_bursts, steps_in
from client import REQUESTS_PER_SECOND, Ask, Requests
from cluster import APPLICATION_PORT, MEASURED, Cluster, ScenarioFailed, TargetMissed, ids
from instances import Instances
from probes import Outcome, Probes
from promises import fewest_serving, reported_undrained, wrong_drains, wrong_lowest_count
from reachable import loaded_routes, lost_routes
from several_slices import chosen
from topics import Lost, Messages, Period, announces_loss, outside
from topics import count as count_messages
from wanted_counts import WantedCounts, counts_in

VARIABLES = {"aether_keeper": True, "aether_yes": True}
MOST_FAILED = 2  # requests for each member that stops
AFTER_REMOVAL = 180  # seconds for which the client goes on: the autoscaler acts on calm hosts
ARRIVES_WITHIN = 3  # seconds from a request until the subscribers have its message
STARTS_WITHIN = 90  # seconds, for instances


@contextlib.contextmanager
def serving(cluster: Cluster, size: int, any_ids: bool = False) -> Iterator[None]:
    """Provide so many members with keepers, which run the application as its blueprint says.

    Forming takes minutes, so a cluster that works again after a failure is kept.
    ``any_ids``: also keep one whose members are not n1, n2 and so on.
    """
    previous = cluster.lab.variables
    cluster.lab.variables = VARIABLES
    try:
        if not any_ids or len(cluster.members) != size or cluster.has_state:
            cluster.prepare(size, with_state=False)
        if not all(map(has_keeper, cluster.addresses(cluster.members, APPLICATION_PORT))):
            cluster.play_first("keeper", cluster.members)
        cluster.deployed = cluster.deployed or chosen(cluster)
        if not restores_counts(cluster):
            deploy_afresh(cluster, cluster.deployed)
        restore_subscriptions(cluster)
        yield
    except (AssertionError, OSError) as failure:
        if cluster.deployed and works_again(cluster):
            raise TargetMissed(str(failure)) from failure
        raise ScenarioFailed(str(failure)) from failure
    finally:
        cluster.lab.variables = previous


def form_with_keepers(cluster: Cluster, node_ids: Sequence[str]) -> None:
    previous = cluster.lab.variables
    cluster.lab.variables = VARIABLES
    try:
        cluster.form(len(node_ids), node_ids)
    finally:
        cluster.lab.variables = previous


def usual_counts(cluster: Cluster, size: int) -> dict[str, int]:
    """Return the blueprint's counts, or those of -e aether_slice_instances=N% for this size."""
    for option in cluster.settings.play_options:
        name, _, share = option.partition("=")
        if name == "aether_slice_instances":
            count = math.ceil(size * int(share.removesuffix("%")) / 100)
            return dict.fromkeys(cluster.deployed.slices, count)
    return cluster.deployed.slices


def restores_counts(cluster: Cluster) -> bool:
    """Undo what an earlier scenario or the autoscaler has scaled, and tell whether that worked."""
    slices = usual_counts(cluster, len(cluster.members))
    wanted = counts(cluster)
    if not slices.keys() <= wanted.keys():
        return False
    try:
        if has_extra_instances(cluster) or any(wanted[name] > slices[name] for name in slices):
            scale_to_blueprint(cluster)
        for artifact, count in slices.items():
            if counts(cluster)[artifact] < count:
                scale_by_api(cluster, artifact, count)
                wait_for_instances(cluster, artifact, count)
    except (AssertionError, OSError) as failure:
        print(f"    the counts were not restored: {failure}", flush=True)
        return False
    return slices.items() <= counts(cluster).items()


def restore_subscriptions(cluster: Cluster) -> None:
    """Start an instance of each subscriber last, if an earlier scenario has left it deaf."""
    if not silent_members(cluster):
        return
    print("    messages do not flow, so an instance of each subscriber starts anew", flush=True)
    for artifact in subscribers(cluster):
        count = cluster.deployed.slices[artifact]
        options = extra_vars(aether_artifact=artifact, aether_instances=count - 1)
        cluster.play("scale_slices", cluster.members, *options)
        scale_by_api(cluster, artifact, count)
        wait_for_instances(cluster, artifact, count)
    if silent_members(cluster):
        deploy_afresh(cluster, cluster.deployed)
    if silent := silent_members(cluster):
        raise ScenarioFailed(f"before the scenario, no messages flow through {', '.join(silent)}")


def first_host(cluster: Cluster) -> str:
    return cluster.members[min(cluster.members)]


def has_extra_instances(cluster: Cluster) -> bool:
    overrides = cluster.lab.get(first_host(cluster), "/api/config/overrides")
    return bool(json.loads(overrides.get("aether-extra-instances") or "{}"))


def scale_to_blueprint(cluster: Cluster) -> None:
    options = extra_vars(aether_blueprint=cluster.deployed.file)
    cluster.play_first("scale_slices", cluster.members, *options)


def scale_by_api(cluster: Cluster, artifact: str, instances: int) -> None:
    if instances < minimum(cluster, artifact):
        lower_minimum_by_api(cluster, artifact, instances)
    body = json.dumps({"artifact": artifact, "instances": instances})
    cluster.lab.request("POST", first_host(cluster), "/api/scale", body)


def lower_minimum_by_api(cluster: Cluster, artifact: str, lowest: int) -> None:
    """Apply the slice's blueprint again as another tool would, with the counts that run."""
    host = first_host(cluster)
    wanted = counts(cluster)
    for listed in cluster.lab.get(host, "/api/blueprints")["blueprints"]:
        shown = cluster.lab.get(host, f"/api/blueprint/{listed['id']}")["slices"]
        names = [entry["artifact"] for entry in shown]
        if artifact not in names:
            continue
        lines = [f'id = "{listed["id"]}"']
        for name in names:
            least = lowest if name == artifact else wanted[name]
            lines += ["[[slices]]", f'artifact = "{name}"', f"instances = {wanted[name]}"]
            lines.append(f"minAvailable = {least}")
        cluster.lab.request("POST", host, "/api/blueprint", "\n".join(lines) + "\n")
    cluster.lab.wait(lambda: minimum(cluster, artifact) == lowest, "the lower minimum")


def wait_for_instances(cluster: Cluster, artifact: str, instances: int) -> None:
    """Wait until so many have started. An instance is loaded some seconds before that."""

    def have_started() -> bool:
        running = [cluster.running(node, host) for node, host in cluster.members.items()]
        return sum(artifact in slices for slices in running) >= instances

    cluster.lab.wait(have_started, f"{instances} instances of {artifact}", STARTS_WITHIN)


def deploy_afresh(cluster: Cluster, application: Application) -> None:
    """Remove it first if it runs: extra instances of an earlier scenario may need restarts.

    Stale entries of the removed version would disturb its own deployment, so another one follows.
    """
    blueprints = cluster.lab.request("GET", first_host(cluster), "/api/blueprints")
    with deploying(cluster.lab):
        if f":{application.name}:" in blueprints:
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


def deploy_options(application: Application, consents: bool = True) -> tuple[str, str]:
    """``consents``: allow all that deploy refuses to risk, so that a scenario can measure it."""
    risks = ["lost_messages", "no_check_path", "small_heap"] if consents else []
    return extra_vars(
        aether_blueprint=application.file,
        aether_jars=application.folders,
        aether_deploy_allow=risks,
    )


def counts(cluster: Cluster) -> dict[str, int]:
    return counts_in(cluster.lab.get(first_host(cluster), "/api/slices"))


def minimum(cluster: Cluster, artifact: str) -> int:
    """Return the minimum that Aether shows. Its own API refuses to go below it."""
    slices = cluster.lab.get(first_host(cluster), "/api/slices")["slices"]
    return next(entry["minInstances"] for entry in slices if entry["artifact"] == artifact)


def subscribers(cluster: Cluster) -> list[str]:
    """Return the deployed slices that --topics names."""
    names = {name for topic in cluster.settings.topics for name in topic.subscribers}
    return [artifact for artifact in cluster.deployed.slices if artifact.split(":")[1] in names]


def new_messages(cluster: Cluster) -> Messages:
    return Messages(cluster.settings.topics, lambda sql: cluster.database.query(sql))


def settled_losses(messages: Messages) -> list[Lost]:
    """Return the lost messages, once the last ones have had time to arrive."""
    if not messages.lost():
        return []
    time.sleep(ARRIVES_WITHIN)
    return messages.lost()


def silent_members(cluster: Cluster, probes: Probes | None = None) -> list[str]:
    """Publish on every member, past the balancer, and return those where that keeps failing."""
    return sorted((probes or Probes()).failing(cluster.members, partial(_publish, cluster)))


def _publish(cluster: Cluster, nodes: Sequence[str]) -> Iterator[Outcome]:
    """Members forward to the instances in turn, so each gets a request for every instance."""
    messages = new_messages(cluster)
    by_address = {cluster.lab.ips[cluster.members[node]]: node for node in nodes}
    for address, node in by_address.items():
        for publisher in messages.publishers * len(cluster.members):
            answer = publisher.send(f"{address}:{APPLICATION_PORT}")
            if not answer.is_success:
                yield node, f"{publisher.path} {answer}"
                break
    lost = {message.number: message for message in settled_losses(messages)}
    for publisher in messages.publishers:
        for number, (_request, server) in publisher.acknowledged.items():
            yield by_address[server], str(lost.get(number, ""))


def unanswered(cluster: Cluster, probes: Probes | None = None) -> Iterator[str]:
    """Ask every route on every member, past the balancer, and yield what keeps failing."""
    probes = probes or Probes()
    addresses = {node: cluster.lab.ips[host] for node, host in cluster.members.items()}

    def send(ask: Ask, nodes: Sequence[str]) -> Iterator[Outcome]:
        for node in nodes:
            answer = ask.send(f"{addresses[node]}:{APPLICATION_PORT}")
            failure = f"{ask.path} on {node}: {answer.status or answer}"
            yield node, "" if ask.accepts(answer) else failure

    def reach(route: str, nodes: Sequence[str]) -> Iterator[Outcome]:
        for node in nodes:
            yield node, next(lost_routes({node: addresses[node]}, [route]), "")

    for ask in chosen(cluster).requests:
        yield from probes.failing(addresses, partial(send, ask)).values()
    for route in loaded_routes(addresses):
        yield from probes.failing(addresses, partial(reach, route)).values()


def attention(cluster: Cluster) -> str:
    """Run the play status, and return what it says needs attention."""
    result = cluster.play("status", cluster.members)
    if result.code:
        raise ScenarioFailed(f"status failed: {judge.reason(result.output)}")
    return result.text.partition("Needs attention:")[2].partition("PLAY RECAP")[0]


@dataclass
class Run:
    """One measurement. Requests may fail only within ``disturbances``, and only so many.

    Messages may be lost only within ``gaps``.
    """

    cluster: Cluster
    requests: Requests
    messages: Messages
    autoscaler: Autoscaler
    instances: Instances
    wanted: WantedCounts
    linger: float  # seconds for which the client goes on
    most_failed: float = float("inf")
    most_seconds: float = float("inf")  # in which a request fails
    may_fail_afterwards: bool = False  # then those requests count toward most_failed only
    most_lost: float = 0  # as a share of all messages
    most_repeated: float = float("inf")  # rows that were written twice
    must_run: Mapping[str, int] = field(default_factory=dict)  # instances of each slice, at the end
    fewest_instances: int = 2  # of each of these slices, at any moment
    faults: list[str] = field(default_factory=list)
    probes: Probes = field(default_factory=Probes)  # their failures count as failed requests
    disturbances: list[tuple[float, float]] = field(default_factory=list)
    gaps: list[Period] = field(default_factory=list)
    gap_after_autoscaler: float = 0  # seconds from each of its unloads
    recovers_from: float | None = None  # a moment; the seconds then last until the last loss
    took: float | None = None  # the seconds, where they are not those of the disturbances
    plays: list[Event] = field(default_factory=list)  # when each began and ended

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
        began = time.time()
        with self.disturbed():
            inventory = {**self.cluster.members, **after}
            result = self.cluster.play(name, inventory, *words, others=others)
        self.plays += [Event(began, f"{name} begins"), Event(time.time(), f"{name} ends")]
        if name == "remove_node":
            self.linger = max(self.linger, AFTER_REMOVAL)
        if name == "deploy" and announces_loss(result.output):
            self.gaps.append(Period(began, time.time()))
        if result.code:
            raise ScenarioFailed(f"{Path(name).name} failed: {judge.reason(result.output)}")
        self.cluster.members = dict(after)

    def change_as_planned(self, name: str, after: Mapping[str, str], *words: str) -> None:
        """As ``change``, and note where the plan differs from what has happened.

        The application must have the slice of under_load.py.
        """
        usual = max(counts(self.cluster).values())
        nodes = {host: node for node, host in (*self.cluster.members.items(), *after.items())}
        earlier = set(self.instances.undrained)
        self.change(name, after, *words)
        output = self.cluster.lab.results[-1].text
        fewest = fewest_serving(list(self.requests.served), *self.disturbances[-1])
        undrained = {nodes.get(host, host) for host in self.instances.undrained - earlier}
        reported = ", ".join(sorted(reported_undrained(output))) or "none"
        print(f"    fewest serving instances: {fewest}; not drained: {reported}", flush=True)
        self.faults += [
            *wrong_lowest_count(output, usual, fewest),
            *wrong_drains(output, undrained),
        ]

    def require_usual_counts(self) -> None:
        """Note a fault unless the cluster wants the inventory's counts for its present size."""
        wanted = counts(self.cluster)
        if wanted != usual_counts(self.cluster, len(self.cluster.members)):
            self.faults.append(f"the cluster wants {wanted}")

    @property
    def failed_requests(self) -> int:
        return self.requests.failed + len(self.probes.failures)

    @property
    def seconds_with_failures(self) -> int:
        return len({int(sent) for sent, _why in self.requests.failures})

    def seconds(self, lost: Sequence[Lost]) -> float:
        if self.took is not None:
            return self.took
        if self.recovers_from is None:
            return sum(ended - began for began, ended in self.disturbances)
        return lost[-1].request.began - self.recovers_from if lost else 0.0

    def missed_targets(self, lost: Sequence[Lost]) -> Iterator[str]:
        forbidden = count_messages(outside([*self.gaps, *self._gaps_of_autoscaler()], lost))
        if forbidden > self.most_lost * self.messages.acknowledged:
            yield "too many messages were lost"
        stored = self.messages.figures_of_stored()
        is_limited = stored and not self.gaps and not self.gap_after_autoscaler
        if is_limited and stored["never_arrived"] > self.most_lost * stored["stored_messages"]:
            yield "too many messages of stored orders never arrived"
        if self.messages.repeated() > self.most_repeated:
            yield "rows were written twice"
        yield from self._missing_instances()
        if self.failed_requests > self.most_failed:
            yield f"{self.failed_requests} requests failed where {self.most_failed} may"
        if self.seconds_with_failures > self.most_seconds:
            yield f"requests failed in {self.seconds_with_failures} seconds"
        at_rest = [sent for sent, _why in self.requests.failures if not self._is_disturbed(sent)]
        if at_rest and not self.may_fail_afterwards:
            yield f"{len(at_rest)} requests failed afterwards"

    def _missing_instances(self) -> Iterator[str]:
        running = [self.cluster.running(node, host) for node, host in self.cluster.members.items()]
        for artifact, wanted in self.must_run.items():
            if sum(artifact in slices for slices in running) < min(wanted, len(running)):
                yield f"{artifact} lacked an instance"
            if self.instances.fewest[artifact] < min(wanted, self.fewest_instances):
                yield f"{artifact} went below {self.fewest_instances} instances"

    def _gaps_of_autoscaler(self) -> Iterator[Period]:
        for scaling in self.autoscaler.scalings:
            if scaling.is_down and self.gap_after_autoscaler:
                yield Period(scaling.moment, scaling.moment + self.gap_after_autoscaler)

    def _is_disturbed(self, moment: float) -> bool:
        return any(began <= moment <= ended for began, ended in self.disturbances)


@contextlib.contextmanager
def measured(
    cluster: Cluster, what: str, rate: float = REQUESTS_PER_SECOND, publishing: int = 0
) -> Iterator[Run]:
    """Report the block as one run. The client goes on for a while, then every route is asked.

    ``publishing``: requests a second that publish, beside ``rate``. By default half of those do.
    """
    lab = cluster.lab
    name = time.strftime("%H%M%S ") + what
    lab.more["ANSIBLE_LOG_PATH"] = str(cluster.folder_for(name) / "ansible.log")
    print(f"    log: {lab.more['ANSIBLE_LOG_PATH']}", flush=True)
    earlier_plays = len(lab.results)
    servers = [f"{lab.ips[host]}:{APPLICATION_PORT}" for host in ids(7)]
    messages = new_messages(cluster)
    asks = messages.among(chosen(cluster).requests)
    if publishing:  # one round of the client is one second
        asks = [
            *repeated(chosen(cluster).requests, rate),
            *repeated(messages.publishers, publishing),
        ]
        rate += publishing
    with (
        Requests(servers, asks=asks, rate=rate) as requests,
        Autoscaler(cluster) as autoscaler,
        Instances(cluster) as instances,
        WantedCounts(cluster) as wanted,
    ):
        linger = cluster.settings.linger
        run = Run(cluster, requests, messages, autoscaler, instances, wanted, linger)
        try:
            yield run
            time.sleep(run.linger)
            run.faults += cluster.faults(cluster.members)
            if lost := list(unanswered(cluster, run.probes)):
                run.faults.append(f"{len(lost)} routes did not answer, such as {lost[0]}")
            if silent := silent_members(cluster, run.probes):
                run.faults.append(f"no messages flowed through {', '.join(silent)}")
        except (AssertionError, OSError) as failure:
            run.faults.append(str(failure).partition("\n")[0])  # it becomes a cell of the table
    log = Path(lab.more.pop("ANSIBLE_LOG_PATH"))
    steps = [*run.plays, *steps_in(log.read_text(encoding="utf-8") if log.exists() else "")]
    lost_messages = settled_losses(messages)
    record = _record(run, what, lost_messages)
    failures = _with_hosts(cluster, [why for _sent, why in sorted(requests.failures)])
    failures += _with_hosts(cluster, run.probes.failures)
    losses = _with_hosts(cluster, map(str, lost_messages))
    events = [*map(str, steps), *map(str, autoscaler.scalings), *map(str, wanted.changes)]
    events += _with_hosts(cluster, map(str, _bursts(run, steps, lost_messages)))
    output = "".join(result.output for result in lab.results[earlier_plays:])
    moves = map(str, instances.moves)
    cluster.keep(name, output, record, *sorted([*events, *moves, *failures, *losses]))
    for line in sorted(events):
        print(f"      {line}", flush=True)
    cluster.settings.report(record)
    if record["ended"] != "well":
        raise ScenarioFailed(record["ended"])


def repeated(asks: Sequence, count: float) -> list:
    return list(itertools.islice(itertools.cycle(asks), round(count)))


def _record(run: Run, what: str, lost: Sequence[Lost]) -> dict:
    return {
        **dict.fromkeys(MEASURED),
        "what": what,
        "application": chosen(run.cluster).name,
        "ended": "; ".join([*run.faults, *run.missed_targets(lost)]) or "well",
        "seconds": round(run.seconds(lost), 1),
        "requests": run.requests.sent + run.probes.sent,
        "failed_requests": run.failed_requests,
        "seconds_with_failures": run.seconds_with_failures,
        **run.messages.figures(lost),
        **run.instances.figures(),
    }


def _with_hosts(cluster: Cluster, lines: Iterable[str]) -> list[str]:
    """Return the lines with the names of the hosts in place of their addresses."""
    hosts = {address: host for host, address in cluster.lab.ips.items()}
    return [" ".join(hosts.get(word, word) for word in line.split()) for line in lines]


def _bursts(run: Run, steps: Sequence[Event], lost: Sequence[Lost]) -> Iterator[Event]:
    client_began = time.time() - run.requests.elapsed
    failures = [Event(client_began + sent, why) for sent, why in run.requests.failures]
    losses = [Event(each.request.began, str(each), len(each.subscribers)) for each in lost]
    decisions = [Event(scaling.moment, str(scaling)) for scaling in run.autoscaler.scalings]
    yield from describe_bursts("failed requests", failures, steps, decisions)
    yield from describe_bursts("lost messages", losses, steps, decisions)
