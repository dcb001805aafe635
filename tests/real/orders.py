# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The scaling runbook in its own order, with an application that takes orders. Needs --topics."""

from __future__ import annotations

import contextlib
import os
import subprocess
import time
from collections.abc import Iterator

from client import Requests
from cluster import APPLICATION_PORT, Cluster, ids
from self_healing import AFTERWARDS, all_serve, outage
from serving import (
    MOST_FAILED,
    Run,
    counts,
    extra_vars,
    measured,
    minimum,
    new_messages,
    scale_by_api,
    serving,
    usual_counts,
    wait_for_instances,
)
from subscriptions import kill_restart_during_drain, members_with, next_subscriber, require_topics

MOST_LOST = 0.003  # of the messages
PEAK_FOR = 180  # seconds, at most
WORKS_WITHIN = 240  # seconds after a playbook was killed


@contextlib.contextmanager
def within_limits(cluster: Cluster, what: str, stops: int) -> Iterator[Run]:
    """Measure a change that stops so many members, after which all instances must run."""
    require_topics(cluster)
    before = counts(cluster)
    with measured(cluster, f"runbook: {what}") as run:
        run.most_failed = MOST_FAILED * stops
        run.may_fail_afterwards = True
        run.most_lost = MOST_LOST
        run.must_run = before
        yield run


def runbook_grow(cluster: Cluster) -> None:
    """add two members to three"""
    grow(cluster, 3)


def runbook_grow_to_7(cluster: Cluster) -> None:
    """add two members to five"""
    grow(cluster, 5)


def runbook_shrink_to_5(cluster: Cluster) -> None:
    """remove two members of seven"""
    with serving(cluster, 7), within_limits(cluster, "`remove_node` 7 -> 5", stops=7) as run:
        remove(run, "n7", "n6")


def runbook_shrink(cluster: Cluster) -> None:
    """remove two members of five"""
    with serving(cluster, 5), within_limits(cluster, "`remove_node` 5 -> 3", stops=5) as run:
        remove(run, "n5", "n4")


def runbook_drain_and_shrink(cluster: Cluster) -> None:
    """drain two members of five with aether_drain, and then remove them"""
    what = "`aether_drain` of two, then `remove_node` 5 -> 3"
    with serving(cluster, 5), within_limits(cluster, what, stops=5) as run:
        drain = {"pragmatica.aether.aether_drain": {"name": "{{ item }}"}, "loop": ["n5", "n4"]}
        run.play(cluster.lab.play_of([drain], cluster.members["n1"]))
        remove(run, "n5", "n4")


def runbook_leader_leaves(cluster: Cluster) -> None:
    """remove two members of five, one of which leads"""
    what = "`remove_node` 5 -> 3, with the leader"
    with serving(cluster, 5), within_limits(cluster, what, stops=5) as run:
        remove(run, "n5", "n1")


def killed_then_unloaded(cluster: Cluster) -> None:
    """a playbook is killed, then an API call unloads a subscriber; all works within 4 minutes"""
    with after_a_kill(cluster, "an API call unloads a subscriber"):
        artifact = next_subscriber(cluster)
        before = members_with(cluster, artifact)
        scale_by_api(cluster, artifact, 2)
        cluster.lab.wait(lambda: before - members_with(cluster, artifact), "an unload", 20)


def killed_then_frozen(cluster: Cluster) -> None:
    """a playbook is killed, then a JVM is frozen; all works within 4 minutes"""
    with after_a_kill(cluster, "a JVM is frozen"):
        cluster.lab.pool.exec(cluster.members["n5"], "systemctl", "kill", "--signal=STOP", "aether")


def runbook_scale_after_peak(cluster: Cluster) -> None:
    """load makes the autoscaler raise a minimum; one command then scales the slice to 2"""
    with serving(cluster, 5):
        artifact = next_subscriber(cluster)

        def has_raised() -> bool:
            stall_database(cluster, 2)
            time.sleep(4)
            return minimum(cluster, artifact) > 3

        if not cluster.running("n1", cluster.members["n1"]):  # only the leader's calls count
            scale_by_api(cluster, artifact, 4)
            wait_for_instances(cluster, artifact, 4)
        cluster.lab.wait(lambda: has_only_active_entries(cluster), "stale entries to go", 400)
        with peak(cluster):
            cluster.lab.wait(has_raised, "the autoscaler", PEAK_FOR)
        cluster.lab.wait(is_calm, "the end of the peak", PEAK_FOR)
        with within_limits(cluster, "`scale_slices` to 2 after a peak", stops=1) as run:
            run.must_run = {artifact: 2}
            run.play("scale_slices", *extra_vars(aether_artifact=artifact, aether_instances=2))
            if counts(cluster)[artifact] != 2:
                run.faults.append(f"{counts(cluster)[artifact]} instances are wanted")


def slow_database(cluster: Cluster) -> None:
    """the database stalls for 7 s; count the messages that arrive twice (see --config)"""
    require_topics(cluster)
    section = cluster.settings.config["aether_config"].get("app-http", {})
    what = f"the database stalls, `forward_timeout` {section.get('forward_timeout', '20s')}"
    with serving(cluster, 5), measured(cluster, what) as run:
        run.linger = 15
        with run.disturbed():
            stall_database(cluster, 7)


def stall_database(cluster: Cluster, seconds: float) -> None:
    tables = cluster.database.query("SELECT tablename FROM pg_tables WHERE schemaname = 'public'")
    cluster.database.query(f"BEGIN; LOCK {', '.join(tables)}; SELECT pg_sleep({seconds}); COMMIT")


@contextlib.contextmanager
def peak(cluster: Cluster) -> Iterator[None]:
    """The autoscaler wants busy processors, and more open calls than a minute ago."""
    servers = cluster.addresses(cluster.members, APPLICATION_PORT)
    with contextlib.ExitStack() as stack:
        stack.enter_context(Requests(servers, asks=new_messages(cluster).publishers))
        for _process in range(2 * os.cpu_count()):
            command = ["nice", "-n", "19", "sha256sum", "/dev/zero"]
            stack.callback(stack.enter_context(subprocess.Popen(command)).kill)
        yield


def has_only_active_entries(cluster: Cluster) -> bool:
    """Any other, also a stale one, keeps the autoscaler from acting."""
    slices = cluster.lab.get(cluster.members["n1"], "/api/slices")["slices"]
    return all(entry["state"] == "ACTIVE" for each in slices for entry in each["instances"])


def is_calm() -> bool:
    return os.getloadavg()[0] / os.cpu_count() < 0.8


def grow(cluster: Cluster, size: int) -> None:
    what = f"`add_node` {size} -> {size + 2}"
    with serving(cluster, size):
        grown = with_two_empty_hosts(cluster)
        with within_limits(cluster, what, stops=size) as run:
            run.must_run = usual_counts(cluster, len(grown))
            run.change("add_node", grown)


def with_two_empty_hosts(cluster: Cluster) -> dict[str, str]:
    size = len(cluster.members)
    grown = cluster.with_new(*ids(size + 2)[size:])
    for host in set(grown.values()).difference(cluster.members.values()):
        cluster.lab.wipe(host)  # so each run includes the installation
    return grown


def remove(run: Run, *nodes: str) -> None:
    run.change("remove_node", run.cluster.without(*nodes), *extra_vars(aether_remove=nodes))


@contextlib.contextmanager
def after_a_kill(cluster: Cluster, fault: str) -> Iterator[None]:
    """The block causes the fault. The seconds count from the kill until all members serve."""
    require_topics(cluster)
    what = f"a playbook is killed, then {fault}; from the kill until all serve again"
    with serving(cluster, 5), measured(cluster, what) as run, outage(run):
        run.linger = AFTERWARDS
        slices = set(counts(cluster))
        kill_restart_during_drain(cluster)
        killed = time.monotonic()
        time.sleep(20)  # the drain goes on by itself
        yield
        time.sleep(5)
        cluster.lab.wait(lambda: all_serve(cluster, slices), "all to serve", 2 * WORKS_WITHIN)
        run.took = time.monotonic() - killed
        if run.took > WORKS_WITHIN:
            run.faults.append(f"all served again after {run.took:.0f} s")


SCENARIOS = (
    runbook_grow,
    runbook_grow_to_7,
    runbook_shrink_to_5,
    runbook_shrink,
    runbook_drain_and_shrink,
    runbook_scale_after_peak,
    slow_database,
    runbook_leader_leaves,
    killed_then_unloaded,
    killed_then_frozen,
)
