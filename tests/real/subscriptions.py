# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""No message is lost while instances of a subscriber are unloaded, on five members.

These scenarios need --topics. With it, graceful.py and random_plays.py count messages, too.
"""

from __future__ import annotations

import contextlib
import os
import signal
import subprocess
import threading
import time

from cluster import SMALL, Cluster, ScenarioFailed, TargetMissed
from serving import (
    MOST_FAILED,
    measured,
    minimum,
    scale_by_api,
    scale_to_blueprint,
    serving,
    subscribers,
    wait_for_instances,
)
from topics import Period
from unloading import BALANCER_RISES, FEWEST, MEMBERS, REPAIRED_WITHIN, scale, starts

LEFT_ALONE = 180  # seconds
COUNTED_AFTERWARDS = 20  # seconds


def messages_scale(cluster: Cluster) -> None:
    """a subscriber goes from five instances to two; no message is lost"""
    require_topics(cluster)
    with serving(cluster, MEMBERS):
        artifact = next_subscriber(cluster)
        scale_by_api(cluster, artifact, MEMBERS)
        wait_for_instances(cluster, artifact, MEMBERS)
        with measured(cluster, "`scale_slices`: a subscriber from 5 instances to 2") as run:
            starts_before = starts(cluster)
            scale(run, artifact, FEWEST)
            run.most_failed = MEMBERS - FEWEST + MOST_FAILED * (starts(cluster) - starts_before)


def messages_api_call(cluster: Cluster) -> None:
    """a direct API call scales a subscriber down; messages flow again within 30 seconds"""
    require_topics(cluster)
    what = "no playbook: an API call scales a subscriber down; until messages flow again"
    with serving(cluster, MEMBERS):
        artifact = next_subscriber(cluster)
        before = members_with(cluster, artifact)
        with measured(cluster, what) as run, run.disturbed():
            called = time.time()
            run.gaps.append(Period(called, called + REPAIRED_WITHIN))
            run.recovers_from = called
            scale_by_api(cluster, artifact, FEWEST)
            cluster.lab.wait(lambda: before - members_with(cluster, artifact), "an unload", 20)
            time.sleep(max(0, called + REPAIRED_WITHIN + BALANCER_RISES - time.time()))


def messages_killed_play(cluster: Cluster) -> None:
    """a restart is killed while a subscriber's member drains; 3 minutes later messages flow"""
    require_topics(cluster)
    what = "`rolling_restart`: 5, killed during a drain, then left alone for 3 minutes"
    with serving(cluster, MEMBERS), measured(cluster, what) as run, run.disturbed():
        began = time.time()
        kill_restart_during_drain(cluster)
        time.sleep(LEFT_ALONE)
        run.gaps.append(Period(began, time.time()))
        run.linger = COUNTED_AFTERWARDS
        for node, host in cluster.members.items():
            overrides = cluster.lab.get(host, "/api/config/overrides")
            left = [key for key in overrides if key.endswith(".topic_name")]
            run.faults += [f"{node} still overrides {key}" for key in left]


def require_topics(cluster: Cluster) -> None:
    if not cluster.settings.topics:
        raise TargetMissed("this scenario needs an application with topics: give --topics")


def next_subscriber(cluster: Cluster) -> str:
    """Return another subscriber in each run, with a minimum that lets it go down."""
    artifacts = subscribers(cluster)
    cluster.turns["subscriber"] += 1
    artifact = artifacts[cluster.turns["subscriber"] % len(artifacts)]
    if minimum(cluster, artifact) > FEWEST:
        scale_to_blueprint(cluster)
    return artifact


def members_with(cluster: Cluster, artifact: str) -> set[str]:
    return {node for node in cluster.members if artifact in loaded_on(cluster, node)}


def loaded_on(cluster: Cluster, node: str) -> list[str]:
    return cluster.lab.get(cluster.members[node], "/api/node/slices").get("slices", [])


def draining_subscriber(cluster: Cluster) -> str | None:
    """Return a member that drains, and still runs a subscriber."""
    for host in cluster.members.values():
        with contextlib.suppress(OSError, ValueError):  # it restarts, so ask the next one
            entries = cluster.lab.get(host, "/api/nodes/lifecycle")
            draining = [entry["nodeId"] for entry in entries if entry["state"] == "DRAINING"]
            artifacts = set(subscribers(cluster))
            return next((n for n in draining if artifacts & set(loaded_on(cluster, n))), None)
    return None


def kill_restart_during_drain(cluster: Cluster) -> None:
    def kill_in_time(play: subprocess.Popen) -> None:
        while play.returncode is None:
            if node := draining_subscriber(cluster):
                os.killpg(play.pid, signal.SIGKILL)
                print(f"    {time.strftime('%T')} killed while {node} drains", flush=True)
                return
            time.sleep(0.2)

    def watch(play: subprocess.Popen) -> None:
        threading.Thread(target=kill_in_time, args=(play,), daemon=True).start()

    node_ids = {host: node for node, host in cluster.members.items()}
    variables = {**SMALL, "ids": node_ids, "given": cluster.settings.config}
    result = cluster.lab.play_until("rolling_restart", list(node_ids), "PLAY", watch, **variables)
    if result.code != -signal.SIGKILL:
        raise ScenarioFailed(f"the play ended with {result.code} before a subscriber was drained")


SCENARIOS = (messages_scale, messages_api_call, messages_killed_play)
