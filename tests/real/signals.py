# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compares what capacity, status and Prometheus say with what a client and the kernel count.

It needs Debian's package prometheus. Each figure is printed, and misses are reported at the end.
"""

from __future__ import annotations

import contextlib
import json
import os
import re
import shlex
import subprocess
import time
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from statistics import fmean

from client import Repeated, Requests
from cluster import APPLICATION_PORT, MEASURED, Cluster, TargetMissed
from loopback import wait_until
from prometheus import Prometheus, monitored
from serving import counts, extra_vars, new_messages, serving
from several_slices import chosen
from subscriptions import require_topics
from topics import PLACEHOLDER, Period

LATENCY_ALERT = "AetherLatencyRising"
APPLICATION_ALERT = "AetherApplicationFailing"
OF_LOAD = ("AetherCpuHigh", "AetherCpuCritical", "AetherScaleOut", "AetherScaleIn")
THESE_ALERTS = {LATENCY_ALERT, APPLICATION_ALERT, "AetherMemberRestarting", *OF_LOAD}
# A fifth of the default window and wait. The exporter shares its cores with all nodes.
SHORTENED = {"timeout": 7, "window": 360, "for": {LATENCY_ALERT: "1m"}}

# Seconds.
TRAFFIC_BEFORE = 600
CAPACITY_WINDOW = 30
RATE_WINDOW = 60
SETTLES_WITHIN = 10
FIRES_WITHIN = 180
BEFORE_RESTART = 300  # for a usual latency to compare with
AFTER_RESTART = 75  # longer than the alerts wait

RATE_TOLERANCE = 0.1
LATENCY_TOLERANCE = 0.2
CPU_POINTS = 5
ADVISED = re.compile(r"ansible-playbook .*pragmatica\.aether\.(scale_slices[^\"\n]*)")


@dataclass(frozen=True)
class Shown:
    """What the collection says of a period."""

    period: Period
    rate: float | None  # calls a second
    latency: float | None  # milliseconds
    cpu: Mapping[str, float]  # percent, by member


@dataclass
class Watch:
    """A monitored cluster under traffic, and the targets that it has missed so far."""

    cluster: Cluster
    prometheus: Prometheus
    requests: Requests
    misses: list[str] = field(default_factory=list)

    def check(self, is_met: bool, figure: str) -> None:
        print(f"    {'ok  ' if is_met else 'MISS'} {figure}", flush=True)
        if not is_met:
            self.misses.append(figure)

    def compare(self, what: str, shown: float | None, truth: float, tolerance: float) -> None:
        if shown is None:
            self.check(False, f"{what}: nothing, counted {truth:.1f}")
        else:
            self.check(abs(shown - truth) <= tolerance, f"{what}: {shown:.1f}, counted {truth:.1f}")

    @contextlib.contextmanager
    def step(self, name: str) -> Iterator[None]:
        """An error in the block is a miss, and the next step still runs."""
        print(f"    {time.strftime('%T')} {name}", flush=True)
        try:
            yield
        except Exception as error:
            self.check(False, f"{name}: {error!r}")

    def play(self, name: str, *words: str) -> str:
        """Run a playbook that must succeed, and return its output."""
        self.cluster.play_first(name, self.cluster.members, *words)
        return self.cluster.lab.results[-1].output

    def durations(self, period: Period) -> list[float]:
        """Return the seconds of each request of this period that has succeeded."""
        began = time.time() - self.requests.elapsed
        served = list(self.requests.served)
        return [one.seconds for one in served if period.began <= began + one.sent < period.ended]

    def expect_no_alert(self) -> None:
        fired = self.prometheus.alerts_so_far()
        print(f"    pending so far: {self.prometheus.alerts_so_far('pending')}", flush=True)
        for alert in fired:
            began = time.localtime(self.prometheus.first_fired(alert))
            print(f"    {alert} first fired at {time.strftime('%T', began)}", flush=True)
        self.check(THESE_ALERTS.isdisjoint(fired), f"fired so far: {', '.join(fired) or 'none'}")

    def expect_alert(self, alert: str, since: float) -> None:
        fires = wait_until(lambda: self.prometheus.fires(alert), since + FIRES_WITHIN - time.time())
        seconds = time.time() - since
        figure = f"{alert} {'fires' if fires else 'is silent'} after {seconds:.0f} s"
        self.check(fires and seconds <= FIRES_WITHIN, figure)


class CgroupCounts(Repeated):
    """Notes each second how much processor time the service of each member has used."""

    def __init__(self, cluster: Cluster):
        super().__init__(list(cluster.members), every=1.0)
        self._files = {
            node: next((cluster.lab.pool.cgroup / host).rglob("aether.service/cpu.stat"))
            for node, host in cluster.members.items()
        }
        self._microseconds: dict[float, dict[str, int]] = {}

    def once(self) -> None:
        self._microseconds[time.time()] = {
            node: int(re.search(r"usage_usec (\d+)", file.read_text(encoding="utf-8"))[1])
            for node, file in self._files.items()
        }

    def percent(self, node: str, period: Period) -> float:
        """Return the node's share of all cores."""
        first, *_, last = (at for at in list(self._microseconds) if period.overlaps(Period(at, at)))
        used = (self._microseconds[last][node] - self._microseconds[first][node]) / 1e6
        return 100 * used / (last - first) / os.cpu_count()


def signals_of_load(cluster: Cluster) -> None:
    """rate, latency and CPU are true, and advice ends an overload (the slice of loaded-peak)"""
    what = "`capacity` and Prometheus at 10, 24 and 40 a second"
    with serving(cluster, 5), watched(cluster, what, {}) as watch, CgroupCounts(cluster) as cgroups:
        watch.check(set(counts(cluster).values()) == {3}, f"instances: {counts(cluster)}")
        time.sleep(TRAFFIC_BEFORE)
        compare_with_counts(watch, cgroups, "at 10")
        with watch.step("steady traffic raises no alert"):
            watch.expect_no_alert()
        watch.requests.every = 1 / 24
        time.sleep(RATE_WINDOW)
        compare_with_counts(watch, cgroups, "at 24")
        with watch.step("40 a second"):
            watch.requests.every = 1 / 40
            watch.expect_alert(LATENCY_ALERT, since=time.time())
        with watch.step("the advice of capacity"):
            follow_advice(watch)
        # Last, because a busy machine makes the autoscaler add instances.
        with busy_process():
            time.sleep(RATE_WINDOW)
            compare_with_counts(watch, cgroups, "beside a busy process", calls=False)


def signals_of_failure(cluster: Cluster) -> None:
    """a graceful restart raises no alert; with renamed tables, status and an alert tell it"""
    require_topics(cluster)
    probe = {"aether_check_path": cluster.settings.topics[0].path.replace(PLACEHOLDER, "0")}
    what = "`rolling_restart`, then `status` and Prometheus with renamed tables"
    with serving(cluster, 3), watched(cluster, what, probe) as watch:
        with watch.step("the application works"):
            expect_status(watch, probe, "The application answers")
            working = watch.prometheus.values("aether_application_up == 1", "node")
            watch.check(working.keys() == cluster.members.keys(), f"up on {sorted(working)}")
            time.sleep(max(0, BEFORE_RESTART - watch.requests.elapsed))
        with watch.step("a graceful restart"):
            watch.play("rolling_restart")
            time.sleep(AFTER_RESTART)
            restarted = watch.prometheus.values("resets(aether_cpu_seconds_total[1d]) > 0", "node")
            watch.check(len(restarted) == len(cluster.members), f"restarted: {sorted(restarted)}")
            has_seen_lock = bool(
                watch.prometheus.values("max_over_time(aether_cluster_locked[1d]) == 1")
            )
            watch.check(has_seen_lock, "the keepers have told the exporter of the playbook")
            watch.expect_no_alert()
        time.sleep(max(0, TRAFFIC_BEFORE - watch.requests.elapsed))
        with watch.step("renamed tables"), renamed_tables(cluster):
            renamed = time.time()
            expect_status(watch, probe, "The application fails")
            watch.expect_alert(APPLICATION_ALERT, since=renamed)


@contextlib.contextmanager
def watched(cluster: Cluster, what: str, variables: Mapping[str, str]) -> Iterator[Watch]:
    """Report the block as one run, with ten requests a second. ``variables``: of the members."""
    hostvars = {
        node: {**cluster.settings.config, **variables, "aether_address": cluster.lab.ips[host]}
        for node, host in cluster.members.items()
    }
    servers = cluster.addresses(cluster.members, APPLICATION_PORT)
    asks = new_messages(cluster).among(chosen(cluster).requests)
    earlier_plays = len(cluster.lab.results)
    with (
        Requests(servers, asks=asks, rate=10) as requests,
        monitored(hostvars, SHORTENED, cluster.folder_for(what)) as prometheus,
    ):
        watch = Watch(cluster, prometheus, requests)
        yield watch
    record = {
        **dict.fromkeys(MEASURED),
        "what": f"signals: {what}",
        "application": chosen(cluster).name,
        "ended": "; ".join(watch.misses) or "well",
        "seconds": round(requests.elapsed, 1),
    }
    cluster.settings.report(record)
    cluster.keep(what, "".join(play.output for play in cluster.lab.results[earlier_plays:]), record)
    if watch.misses:
        raise TargetMissed(record["ended"])


def run_capacity(watch: Watch) -> tuple[dict, str, Period]:
    """Return its data, its output, and its window, which ends just before it writes the data."""
    file = watch.cluster.lab.folder / "capacity.json"
    options = extra_vars(aether_window_seconds=CAPACITY_WINDOW, aether_capacity_file=file)
    output = watch.play("capacity", *options)
    data = json.loads(file.read_text(encoding="utf-8"))
    print(f"    capacity: {data['advice']['sentence']}", flush=True)
    ended = file.stat().st_mtime - 1
    return data, output, Period(ended - CAPACITY_WINDOW, ended)


def shown_by_prometheus(prometheus: Prometheus) -> Shown:
    """Ask for the last minute, in which no playbook has slowed down the client."""
    rate = f"sum(rate(aether_slice_calls_total[{RATE_WINDOW}s]))"
    latency = f"1000 * sum(rate(aether_slice_call_seconds_total[{RATE_WINDOW}s])) / {rate}"
    cpu = f"100 * avg_over_time(aether_cpu_usage_ratio[{RATE_WINDOW}s])"
    return Shown(
        period=Period(time.time() - RATE_WINDOW, time.time()),
        rate=prometheus.values(rate).get(""),
        latency=prometheus.values(latency).get(""),
        cpu=prometheus.values(cpu, "node"),
    )


def shown_by_capacity(watch: Watch) -> Shown:
    data, _output, window = run_capacity(watch)
    busiest = data["slices"][0]
    cpu = {one["node"]: 100 * one["cpu"] for one in data["members"] if one["cpu"] is not None}
    return Shown(window, busiest["requests"], busiest["latency"], cpu)


def compare_with_counts(watch: Watch, cgroups: CgroupCounts, when: str, calls: bool = True) -> None:
    sources = {
        f"Prometheus {when}": lambda: shown_by_prometheus(watch.prometheus),
        f"capacity {when}": lambda: shown_by_capacity(watch),
    }
    for name, ask in sources.items():
        with watch.step(name):
            shown = ask()
            for node in cgroups.members:
                counted = cgroups.percent(node, shown.period)
                watch.compare(f"{name}, % CPU of {node}", shown.cpu.get(node), counted, CPU_POINTS)
            if calls:
                compare_calls(watch, name, shown)


def compare_calls(watch: Watch, name: str, shown: Shown) -> None:
    durations = watch.durations(shown.period)
    rate = len(durations) / (shown.period.ended - shown.period.began)
    latency = 1000 * fmean(durations)
    watch.compare(f"{name}, calls a second", shown.rate, rate, RATE_TOLERANCE * rate)
    watch.compare(f"{name}, latency in ms", shown.latency, latency, LATENCY_TOLERANCE * latency)


def follow_advice(watch: Watch) -> None:
    requests = watch.requests
    failed_before = requests.failed
    _data, output, _window = run_capacity(watch)
    failed = requests.failed - failed_before
    watch.check(failed > 0, f"{failed} requests failed while capacity measured the overload")
    commands = list(dict.fromkeys(ADVISED.findall(output)))
    watch.check(bool(commands), f"capacity advises {commands}")
    for command in commands:
        watch.play(*shlex.split(command))
    time.sleep(SETTLES_WITHIN)
    failed_before = requests.failed
    began = time.time()
    time.sleep(CAPACITY_WINDOW)
    failed = requests.failed - failed_before
    durations = watch.durations(Period(began, time.time()))
    figure = f"{failed} failed, and {len(durations)} took {1000 * fmean(durations):.0f} ms"
    watch.check(failed == 0, f"requests after the advice: {figure}")


def expect_status(watch: Watch, probe: Mapping[str, str], beginning: str) -> None:
    output = watch.play("status", *extra_vars(**probe))
    rest = output.partition(beginning)[2].partition("PLAY RECAP")[0]
    print(f"    status: {beginning}{rest}".rstrip() if rest else output, flush=True)
    watch.check(bool(rest), f"status has to say '{beginning}'")


@contextlib.contextmanager
def busy_process() -> Iterator[None]:
    with subprocess.Popen(["sha256sum", "/dev/zero"]) as process:
        try:
            yield
        finally:
            process.kill()


@contextlib.contextmanager
def renamed_tables(cluster: Cluster) -> Iterator[None]:
    query = cluster.database.query
    with contextlib.ExitStack() as stack:
        for table in query("SELECT tablename FROM pg_tables WHERE schemaname = 'public'"):
            query(f"ALTER TABLE {table} RENAME TO {table}_renamed")
            stack.callback(query, f"ALTER TABLE {table}_renamed RENAME TO {table}")
        yield


SCENARIOS = (signals_of_load, signals_of_failure)
