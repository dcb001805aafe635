# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Nodes come back by themselves: five members with keepers, under traffic."""

from __future__ import annotations

import contextlib
import json
import random
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from http.client import HTTPException
from threading import Event, Thread

from client import THRESHOLD
from cluster import Cluster, ScenarioFailed
from graceful import why_not_ready
from probes import Probes
from serving import Run, attention, counts, measured, serving, silent_members, unanswered
from topics import Period
from unloading import BALANCER_RISES, MEMBERS

SERVES_WITHIN = 180  # seconds
AFTERWARDS = 5  # seconds for which the client goes on
UNDER_WAY = 1  # seconds; a fault also meets the requests that have just been sent
SMALL_HEAP = "96m"
UPLOAD, UPLOADS = 50 * 2**20, 4  # bytes, and tries for each member
RETURNS_WITHIN = 300  # seconds after the last member has run out
OUT_OF_HEAP = "Terminating due to java.lang.OutOfMemoryError"
MARK = {"logger": "real.heap", "level": "WARN"}  # a part of the state that no blueprint has


def frozen_follower(cluster: Cluster) -> None:
    """the JVM of a follower is frozen, another one in each run; it serves again within 3 minutes"""
    with serving(cluster, MEMBERS):
        followers = sorted(set(cluster.members) - {leader(cluster)})
        cluster.turns["frozen"] += 1
        freeze(cluster, followers[cluster.turns["frozen"] % len(followers)], "a follower")


def frozen_leader(cluster: Cluster) -> None:
    """the JVM of the leader is frozen; it serves again within 3 minutes"""
    with serving(cluster, MEMBERS):
        freeze(cluster, leader(cluster), "the leader")


def second_start(cluster: Cluster) -> None:
    """writes leave the leader out of sync when rolling_restart starts it; status is clean"""
    what = "`rolling_restart` of the leader, which needs a second start; then `status`"
    with serving(cluster, MEMBERS), measured(cluster, what) as run:
        run.linger = 0  # the client goes on during status
        node = leader(cluster)
        with writes_during_next_start(cluster, node):
            run.play("rolling_restart", "--limit", cluster.members[node])
        if f"Restarting {node} (start 2)" not in cluster.lab.results[-1].text:
            run.faults.append(f"{node} needed no second start, so this run shows nothing")
        if named := attention(cluster).strip():
            run.faults.append(f"status is not clean: {named[:200]}")


def heap_runs_out(cluster: Cluster) -> None:
    """all members of a new cluster run out of a small heap; it serves again with its state"""
    what = f"no playbook: all members run out of a heap of {SMALL_HEAP}; until all serve again"
    with small_heap(cluster), serving(cluster, MEMBERS):
        deployed = [result for result in cluster.lab.results if result.name == "deploy"][-1]
        cluster.lab.request("POST", cluster.members["n1"], "/api/logging/levels", json.dumps(MARK))
        slices = set(counts(cluster))
        with measured(cluster, what) as run:
            run.linger = AFTERWARDS
            if "[small_heap]" not in deployed.text:
                run.faults.append("deploy had not warned")
            cluster.lab.wait(lambda: all_have_saved_mark(cluster), "the keepers to save")
            with outage(run):
                fill_heaps(cluster)
                ran_out = time.monotonic()
                cluster.lab.wait(lambda: all_serve(cluster, slices), "all to serve", RETURNS_WITHIN)
                run.took = time.monotonic() - ran_out
            if MARK["logger"] not in cluster.lab.get(cluster.members["n1"], "/api/logging/levels"):
                run.faults.append("state lost")


def freeze(cluster: Cluster, node: str, role: str) -> None:
    lab, host = cluster.lab, cluster.members[node]
    slices = set(counts(cluster))
    what = f"no playbook: the JVM of {role} is frozen; until it serves again"
    with measured(cluster, what) as run:
        run.linger = AFTERWARDS
        started = {other: lab.started(other) for other in cluster.members.values()}

        def serves_again() -> bool:
            return lab.started(host) != started[host] and not why_not_ready(cluster, node)

        with outage(run):
            print(f"    {time.strftime('%T')} {node} is frozen", flush=True)
            frozen = time.monotonic()
            lab.pool.exec(host, "systemctl", "kill", "--signal=STOP", "aether")
            lab.wait(lambda: slowly(serves_again), f"{node} to serve again", 2 * SERVES_WITHIN)
            run.took = time.monotonic() - frozen
            lab.wait(lambda: all_serve(cluster, slices), "every route and topic", SERVES_WITHIN)
        if run.took > SERVES_WITHIN:
            run.faults.append(f"it served again after {run.took:.0f} s")
        others = [other for other in started if lab.started(other) != started[other]]
        if others != [host]:
            print(f"    restarted: {', '.join(others)}", flush=True)


@contextlib.contextmanager
def outage(run: Run) -> Iterator[None]:
    """Requests may fail and messages may be lost in the block. They are counted."""
    began, elapsed = time.time() - UNDER_WAY, run.requests.elapsed - UNDER_WAY
    try:
        yield
        time.sleep(BALANCER_RISES)
    finally:
        run.gaps.append(Period(began, time.time()))
        run.disturbances.append((elapsed, run.requests.elapsed))


def slowly(condition: Callable[[], bool]) -> bool:
    """Leave the processors to the nodes."""
    time.sleep(1)
    return condition()


def leader(cluster: Cluster) -> str:
    return cluster.lab.get(cluster.members["n2"], "/api/status")["leader"]


def all_serve(cluster: Cluster, slices: set[str]) -> bool:
    """Whether every member is ready, and has all slices, routes and subscriptions."""
    is_whole = (
        slowly(lambda: not any(why_not_ready(cluster, node) for node in cluster.members))
        and slices <= set(counts(cluster))
        and not cluster.faults(cluster.members)
    )
    once = Probes(rounds=1)  # the caller asks again, and measures the time
    return is_whole and not any(unanswered(cluster, once)) and not silent_members(cluster, once)


@contextlib.contextmanager
def writes_during_next_start(cluster: Cluster, node: str) -> Iterator[None]:
    """Write through another member, from the next start of the node until it is ready."""
    lab, host = cluster.lab, cluster.members[node]
    other = next(other for other in cluster.members.values() if other != host)
    before, ended = lab.started(host), Event()

    def is_ready() -> bool:
        with contextlib.suppress(OSError):
            return lab.ready(host)
        return False

    def write() -> None:
        while lab.started(host) == before and not ended.wait(0.5):
            pass
        while not (is_ready() or ended.wait(0.03)):
            with contextlib.suppress(OSError):
                lab.request("POST", other, "/api/thresholds", json.dumps(THRESHOLD))

    writer = Thread(target=write)
    writer.start()
    try:
        yield
    finally:
        ended.set()
        writer.join()


@contextlib.contextmanager
def small_heap(cluster: Cluster) -> Iterator[None]:
    """Form a new cluster for the block, and another one for the next scenario."""
    usual = cluster.settings
    options = [*usual.play_options, "-e", f"aether_heap={SMALL_HEAP}"]
    cluster.settings, cluster.members = replace(usual, play_options=options), {}
    try:
        yield
    finally:
        cluster.settings, cluster.members = usual, {}


def all_have_saved_mark(cluster: Cluster) -> bool:
    return cluster.lab.has_saved(MARK["logger"], *cluster.members.values())


def fill_heaps(cluster: Cluster) -> None:
    """Upload a JAR to all members at once. Each needs its size twice (docs/product.md 6).

    The history of metrics would need most of an hour for that.
    """
    lab, hosts = cluster.lab, list(cluster.members.values())
    jar = random.randbytes(UPLOAD)
    since = f"--since=@{int(time.time())}"

    def runs_out(host: str) -> bool:
        for attempt in range(UPLOADS):
            path = f"/repository/org/example/filler/1.0.{attempt}/filler-1.0.{attempt}.jar"
            try:
                answer = lab.request("PUT", host, path, jar)
            except (OSError, HTTPException) as error:
                answer = repr(error)
            time.sleep(1)
            journal = lab.pool.exec(host, "journalctl", "--unit=aether", "--output=cat", since)
            if OUT_OF_HEAP in journal.stdout:
                print(f"    {time.strftime('%T')} {host} has run out of heap", flush=True)
                return True
            print(f"    {host} still runs after an upload: {answer}", flush=True)
        return False

    with ThreadPoolExecutor(len(hosts)) as workers:
        left = [host for host, is_full in zip(hosts, workers.map(runs_out, hosts)) if not is_full]
    if left:
        raise ScenarioFailed(f"{', '.join(left)} did not exit for lack of heap")


SCENARIOS = (frozen_follower, frozen_leader, second_start, heap_runs_out)
