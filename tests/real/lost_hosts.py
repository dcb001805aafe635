# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What Prometheus and a load balancer make of a replacement, and of a recovery.

The replacement needs Debian's package prometheus.
"""

from __future__ import annotations

import time
from collections.abc import Collection, Mapping, Sequence
from http.client import HTTPException

from client import Repeated
from cluster import Cluster
from graceful import why_not_ready
from prometheus import Prometheus, monitored
from recovery import wait_until_saved
from self_healing import AFTERWARDS, outage
from serving import counts, extra_vars, measured, serving
from signals import OF_LOAD
from topics import clock

DEAD = "n2"
MEMBER_DOWN = "AetherMemberDown"
NOT_SAVED = "AetherStateNotSaved"
# The exporter shares its cores with all nodes. The shorter wait lets a short run show a fault.
OPTIONS = {"timeout": 7, "for": {NOT_SAVED: "90s"}}
NEW_START = 1000  # the version of a state after a new start of the cluster

# Seconds.
FIRES_WITHIN = 150
CLEARS_WITHIN = 90
SERVES_WITHIN = 60


def alerts_of_replacement(cluster: Cluster) -> None:
    """one of three hosts dies and is replaced; only AetherMemberDown fires, and only for it"""
    with serving(cluster, 3):
        old_host = cluster.members[DEAD]
        after = {**cluster.members, DEAD: cluster.free_host(DEAD, cluster.members)}
        for host in cluster.members.values():
            wait_until_saved(cluster, host)
        what = "signals: `replace_node` of a dead member of 3"
        hostvars = {
            node: {**cluster.settings.config, "aether_address": cluster.lab.ips[host]}
            for node, host in cluster.members.items()
        }
        with monitored(hostvars, OPTIONS, cluster.folder_for(what)) as prometheus:
            began = time.monotonic()
            replace(cluster, prometheus, after)
            faults = []
            if not wait_for(lambda: is_calm(prometheus), CLEARS_WITHIN):
                faults.append("the exporter misses a member or a keeper, or an alert stays")
            faults += alert_faults(fired_alerts(prometheus))
            print(f"    fired: {fired_alerts(prometheus)}", flush=True)
            print(f"    pending: {prometheus.alerts_so_far('pending')}", flush=True)
        wait_for(lambda: cluster.lab.saved_versions(after[DEAD]), CLEARS_WITHIN)
        versions = {node: cluster.lab.saved_versions(host) for node, host in after.items()}
        print(f"    saved versions: {versions}", flush=True)
        faults += version_faults(versions)
        seconds = time.monotonic() - began
        cluster.lab.reinstall(old_host)  # its keeper must not answer for n2
        cluster.judged(what, "; ".join(faults) or "well", seconds)


def replace(cluster: Cluster, prometheus: Prometheus, after: Mapping[str, str]) -> None:
    """Begin when the alert has come, as an operator does."""
    cluster.lose_power(DEAD)
    cluster.members = cluster.without(DEAD)
    wait_for(lambda: prometheus.fires(MEMBER_DOWN), FIRES_WITHIN)
    for survivor in cluster.members:
        cluster.wait_until_unseen(DEAD, by=survivor)
    options = extra_vars(aether_replace=DEAD, aether_confirm_dead=DEAD)
    cluster.play_first("replace_node", after, *options)
    cluster.members = dict(after)


def wait_for(condition, seconds: float) -> bool:
    """Ask seldom, to leave the processors to the nodes."""
    deadline = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > deadline:
            return False
        time.sleep(2)
    return True


def fired_alerts(prometheus: Prometheus) -> dict[str, list[str]]:
    """Return the members of each alert so far. One of the whole cluster has an empty name."""
    query = 'max_over_time(ALERTS{{alertname="{}",alertstate="firing"}}[1d])'
    return {
        alert: sorted(prometheus.values(query.format(alert), "node"))
        for alert in prometheus.alerts_so_far()
    }


def is_calm(prometheus: Prometheus) -> bool:
    watched = prometheus.values("aether_keeper_up == 1 and aether_member_healthy == 1", "node")
    return len(watched) == 3 and not prometheus.fires(MEMBER_DOWN)


def alert_faults(fired: Mapping[str, Sequence[str]]) -> list[str]:
    """Alerts of load are left out: all nodes share the processors of one machine."""
    faults = [] if DEAD in fired.get(MEMBER_DOWN, ()) else [f"{MEMBER_DOWN} did not fire"]
    for alert, nodes in fired.items():
        others = [node for node in nodes if (alert, node) != (MEMBER_DOWN, DEAD)]
        if others and alert not in OF_LOAD:
            faults.append(f"{alert} fired for {', '.join(others) or 'the cluster'}")
    return faults


def version_faults(versions: Mapping[str, Sequence[int]]) -> list[str]:
    faults = [f"{node} has saved nothing" for node, numbers in versions.items() if not numbers]
    newest = {node: max(numbers, default=0) for node, numbers in versions.items()}
    return faults + [f"{node} saw a new start" for node in newest if newest[node] >= NEW_START]


class EarlyTraffic(Repeated):
    """Notes each passed health check of the new cluster while a slice runs nowhere.

    It starts when no member is ready, and counts once a member shows the new, empty cluster.
    ``refused``: the members whose keepers have held traffic back for the restore.
    """

    def __init__(self, cluster: Cluster, slices: Collection[str]):
        super().__init__(list(cluster.members), every=0.5)
        self._cluster = cluster
        self._slices = set(slices)
        self._is_new = False
        self._has_run: set[str] = set()
        self.early: list[str] = []
        self.refused: set[str] = set()

    def once(self) -> None:
        reasons = {node: why_not_ready(self._cluster, node) for node in self.members}
        # After the checks, so that a slice which starts in between raises no false alarm.
        running = {node: self._running(node) for node in self.members}
        self.note(reasons, running)

    def _running(self, node: str) -> Collection[str] | None:
        """Return the slices with an active instance, as this member shows them."""
        try:
            slices = self._cluster.lab.get(self._cluster.members[node], "/api/slices")["slices"]
        except (OSError, HTTPException, ValueError, KeyError):
            return None
        return [
            entry["artifact"]
            for entry in slices
            if any(instance["state"] == "ACTIVE" for instance in entry["instances"])
        ]

    def note(
        self, reasons: Mapping[str, str | None], running: Mapping[str, Collection[str] | None]
    ) -> None:
        for node, reason in reasons.items():
            if reason and "being restored" in reason:
                self.refused.add(node)
            # A node without a majority hides its slices, and is not ready.
            is_up = not reason or node in self.refused
            self._is_new |= is_up and running[node] == []
        if not self._is_new:
            return
        for slices in running.values():
            self._has_run.update(slices or ())
        missing = ", ".join(sorted(self._slices - self._has_run))
        for node, reason in reasons.items():
            if missing and not reason and running[node] is not None:
                self.early.append(f"{clock(time.time())} {node} was ready without {missing}")

    def faults(self) -> list[str]:
        if not self._is_new:
            return ["no member was seen before its slices ran"]
        return self.early[:1]


def traffic_in_recovery(cluster: Cluster) -> None:
    """two of three are reinstalled; in recover, no member is ready before every slice runs"""
    with serving(cluster, 3):
        slices = set(counts(cluster))
        survivor, *lost = (cluster.members[node] for node in sorted(cluster.members))
        wait_until_saved(cluster, survivor)
        with measured(cluster, "`recover`: no traffic before the slices run") as run, outage(run):
            run.linger = AFTERWARDS
            for host in lost:
                cluster.lab.reinstall(host)
            cluster.lab.wait(lambda: not cluster.lab.ready(survivor), "the loss to show", 200)
            with EarlyTraffic(cluster, slices) as watch:
                run.play("recover")
                run.took = cluster.lab.results[-1].seconds
                if not wait_for(lambda: all_are_ready(cluster), SERVES_WITHIN):
                    run.faults.append("a member is not ready after the recovery")
            print(f"    held back: {sorted(watch.refused)}; early: {watch.early}", flush=True)
            run.faults += watch.faults()
    cluster.members = {}  # other scenarios expect each node on the host of its name


def all_are_ready(cluster: Cluster) -> bool:
    return not any(why_not_ready(cluster, node) for node in cluster.members)


SCENARIOS = (alerts_of_replacement, traffic_in_recovery)
