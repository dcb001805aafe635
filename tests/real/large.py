# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Clusters of more than seven members."""

from __future__ import annotations

import json
import os
import statistics
import time

from applications import KEEPERS, on_each, scale, whole
from cluster import Cluster, ids

SIZES = (3, 5, 7, 9, 15)
WRITES = 20
AT_REST = 30.0  # seconds
CPU_TIME = "cut -d' ' -f14,15 /proc/$(systemctl show -P MainPID aether)/stat"


def nine_members(cluster: Cluster) -> None:
    """grow from seven to nine, restart all, cut their power, and shrink to seven"""
    cluster.prepare(7)
    on_each(cluster)
    whole(cluster, "`add_node`: 7 -> 9", "add_node", cluster.with_new("n8", "n9"))
    scale(cluster, 9)
    whole(cluster, "`rolling_restart`: 9", "rolling_restart", cluster.members)
    lose_power_and_shrink(cluster)


def nine_without_power(cluster: Cluster) -> None:
    """the second half of nine-members, on a cluster that was formed with nine"""
    cluster.prepare(9)
    scale(cluster, 9)
    lose_power_and_shrink(cluster)


def lose_power_and_shrink(cluster: Cluster) -> None:
    cluster.play_first("keeper", cluster.members, *KEEPERS)
    time.sleep(10)
    cluster.lose_power(*cluster.members)
    cluster.boot(*cluster.members)
    cluster.measure_return("no playbook: all 9 hosts lose power", 480)
    scale(cluster, 7)
    before, after = cluster.members, cluster.without("n8", "n9")
    leave = ("-e", "aether_remove=n9,n8", "-e", "aether_yes=true")
    whole(cluster, "`remove_node`: 9 -> 7", "remove_node", after, *leave, inventory=before)


def five_members(cluster: Cluster) -> None:
    """restart five members as those nine, to compare the times"""
    cluster.prepare(5)
    on_each(cluster)
    whole(cluster, "`rolling_restart`: 5", "rolling_restart", cluster.members)


def cost_of_members(cluster: Cluster) -> None:
    """the time of a write, and the processors at rest, with 3, 5, 7, 9 and 15 members"""
    cluster.prepare(SIZES[0], with_state=False)
    for size in SIZES:
        if size > len(cluster.members):
            new = [node for node in ids(size) if node not in cluster.members]
            what = "`add_node`: %d -> %d, nothing runs" % (len(cluster.members), size)
            cluster.measure(what, "add_node", cluster.with_new(*new))
        time.sleep(AT_REST)  # what the start has left to do
        text = "    %d members: a write takes %.0f ms; at rest each uses %.1f %% of a processor"
        print(text % (size, 1000 * write_time(cluster), 100 * at_rest(cluster)), flush=True)


def write_time(cluster: Cluster) -> float:
    """The median of some writes to all members in turn, each until its answer."""
    seconds = []
    for number in range(WRITES):
        host = list(cluster.members.values())[number % len(cluster.members)]
        body = {"metric": "cpu.usage", "warning": 0.5 + number / 100, "critical": 0.9}
        began = time.monotonic()
        cluster.lab.request("POST", host, "/api/thresholds", json.dumps(body))
        seconds.append(time.monotonic() - began)
    return statistics.median(seconds)


def at_rest(cluster: Cluster) -> float:
    """The share of a processor that a member uses while nobody asks for anything, on average."""
    before = cpu_seconds(cluster)
    time.sleep(AT_REST)
    return (cpu_seconds(cluster) - before) / AT_REST / len(cluster.members)


def cpu_seconds(cluster: Cluster) -> float:
    told = [
        cluster.lab.pool.exec(host, "sh", "-c", CPU_TIME).stdout.split()
        for host in cluster.members.values()
    ]
    return sum(int(ticks) for both in told for ticks in both) / os.sysconf("SC_CLK_TCK")


SCENARIOS = (nine_members, nine_without_power, five_members, cost_of_members)
