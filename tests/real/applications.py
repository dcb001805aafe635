# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Applications of the size that people have, with an instance on each member."""

from __future__ import annotations

import json
import os
import subprocess
import time
import zipfile
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor

from client import Repeated, failure
from cluster import APPLICATION_PORT, BLUEPRINT, Cluster, ScenarioFailed, Slice
from release import measured, release_well
from slice_versions import CANNOT_START, next_version
from upgrade import build

MEGABYTE = 1 << 20
KEEPERS = ("-e", "aether_keeper=true")
STARTED_WITHIN = 15  # seconds
QUIET = 45  # seconds without requests
WATCHED = 600  # seconds in which a release that was replaced could come back


class Start(Repeated):
    """``seconds``: from when a member first shows a version until it runs on each.

    Each member is asked for itself: what it shows of the others may stay old (docs/product.md 5).
    """

    def __init__(self, cluster: Cluster, version: Slice):
        super().__init__([], 0.2)
        self.cluster, self.artifact = cluster, version.artifact
        self.seconds, self._since = 0.0, 0.0
        self._awaited = dict(cluster.members)

    def once(self) -> None:
        if not self._since:
            if any(self.artifact in shown(self.cluster, host) for host in self._awaited.values()):
                self._since = time.monotonic()
            return
        for node, host in list(self._awaited.items()):
            if self.artifact in self.cluster.running(node, host):
                del self._awaited[node]
                if not self._awaited:
                    self.seconds = time.monotonic() - self._since


def release_large(
    cluster: Cluster, first: Slice, megabytes: int, what: str, later: int = 1
) -> float:
    """Release a version of ``first`` whose JAR is that large, without a failed request.

    Returns the seconds until an instance ran on each member.
    """
    version = next_version(first, cluster.lab.folder / "large.jar", later=later)
    with zipfile.ZipFile(version.jar, "a") as jar:
        for number in range(megabytes):
            jar.writestr("data/%d" % number, os.urandom(MEGABYTE))
    with Start(cluster, version) as start:
        requests = measured(cluster, version, what)
    cluster.slice = version
    if requests.failed:
        raise ScenarioFailed("%d requests failed" % requests.failed)
    ended = "well" if 0 < start.seconds <= STARTED_WITHIN else "not all ran in time"
    cluster.judged("`deploy`: %s, until every instance runs" % what, ended, start.seconds)
    return start.seconds


def large_slice(cluster: Cluster) -> None:
    """release a slice of 30 MB on each of five members, which runs within 15 seconds"""
    cluster.prepare(5)
    first = cluster.slice
    try:
        release_large(cluster, first, 30, "a slice of 30 MB on 5 members")
        release_well(cluster, first)
    finally:  # the next scenario needs the first version
        cluster.slice = first


def on_each(cluster: Cluster) -> None:
    """Release the slice with an instance on each member. Until then, some members fail requests."""
    if measured(cluster, cluster.slice, "an instance on each member").failed:
        raise ScenarioFailed("requests failed")


def changes_in_a_row(cluster: Cluster) -> None:
    """restart, add, upgrade and remove members one after the other, with an instance on each"""
    cluster.prepare(3)
    on_each(cluster)
    first = cluster.lab.jar
    whole(cluster, "`rolling_restart`: 3", "rolling_restart", cluster.members)
    whole(cluster, "`add_node`: 3 -> 5", "add_node", cluster.with_new("n4", "n5"))
    scale(cluster, 5)
    try:
        cluster.lab.jar = build(first, cluster.lab.folder / "build.jar")
        whole(cluster, "`upgrade`: 5", "upgrade", cluster.members)
        scale(cluster, 3)
        before, leave = cluster.members, ("-e", "aether_remove=n5,n4", "-e", "aether_yes=true")
        after = cluster.without("n4", "n5")
        whole(cluster, "`remove_node`: 5 -> 3", "remove_node", after, *leave, inventory=before)
    finally:
        cluster.lab.jar = first


def whole(cluster: Cluster, what: str, *arguments, **options) -> None:
    """Measure a play after which no request has failed, and no instance less is wanted."""
    before = wanted(cluster)
    record = cluster.measure(what + ", an instance on each", *arguments, **options)
    if record["failed_requests"]:
        raise ScenarioFailed("%d requests failed" % record["failed_requests"])
    if wanted(cluster) < before:
        raise ScenarioFailed("%d instances are wanted, not %d" % (wanted(cluster), before))


def wanted(cluster: Cluster) -> int:
    shown = cluster.lab.get(cluster.members["n1"], "/api/slices")["slices"]
    return sum(int(entry["targetInstances"]) for entry in shown)


def scale(cluster: Cluster, instances: int) -> None:
    """Fewer instances need a blueprint: the autoscaler may have raised the minimum."""
    options = [
        "-e",
        "aether_artifact=" + cluster.slice.artifact,
        "-e",
        "aether_instances=%d" % instances,
    ]
    if instances < wanted(cluster):
        file, text = cluster.lab.folder / "fewer.toml", BLUEPRINT % cluster.slice.artifact
        file.write_text(text.replace("instances = 2", "instances = %d" % instances), "utf-8")
        options = ["-e", "aether_blueprint=%s" % file]
    cluster.play_first("scale_slices", cluster.members, *options)


def answers_after_a_power_cut(cluster: Cluster) -> None:
    """all five hosts lose power; the application answers 30 seconds after they have booted"""
    cluster.prepare(5)
    on_each(cluster)
    cluster.play_first("keeper", cluster.members, *KEEPERS)
    time.sleep(10)
    cluster.lose_power(*cluster.members)
    cluster.boot(*cluster.members)
    powered = time.monotonic()
    for host in cluster.members.values():
        cluster.lab.pool.wait_until_booted(host)
    booted = time.monotonic()
    members = cluster.addresses(cluster.members, APPLICATION_PORT)
    while any(failure(m, "GET", cluster.slice.route) for m in members):
        if time.monotonic() - booted > 240:
            break
        time.sleep(0.5)
    seconds, what = time.monotonic() - booted, "no playbook: 5 hosts lose power; "
    cluster.judged(what + "until the last one has booted", "well", booted - powered)
    ended = "well" if seconds <= 30 else "the application answered after %.0f s" % seconds
    cluster.judged(what + "from then until the application answers on each", ended, seconds)
    cluster.measure_return(what + "from then until every instance runs", 420)


def apart_after_a_power_cut(cluster: Cluster) -> None:
    """five hosts boot, and two of the first three nodes cannot connect until all have started"""
    cluster.prepare(5)
    cluster.play_first("keeper", cluster.members, *KEEPERS)
    time.sleep(10)
    cluster.lose_power(*cluster.members)
    cluster.lab.pool.fault("cut", [cluster.members["n2"]], [cluster.members["n3"]], udp=8090)
    cluster.boot(*cluster.members)
    for host in cluster.members.values():
        cluster.lab.pool.wait_until_booted(host)
    cluster.lab.pool.heal()
    cluster.measure_return("no playbook: 5 hosts lose power, and two do not connect at first", 300)


def corrected_first_release(cluster: Cluster) -> None:
    """a first deployment cannot start, the next one runs; ten minutes later it is the only one"""
    cluster.prepare(3, with_state=False)
    cluster.play_first("keeper", cluster.members, *KEEPERS)
    bad = next_version(cluster.slice, cluster.lab.folder / "bad.jar", CANNOT_START)
    good = next_version(cluster.slice, cluster.lab.folder / "good.jar", later=2)
    measured(cluster, bad, "a first version that cannot start", "failed")
    measured(cluster, good, "the corrected first version")
    time.sleep(WATCHED)
    found = {
        node: (shown(cluster, host), saved(cluster, host)) for node, host in cluster.members.items()
    }
    wrong = {node: both for node, both in found.items() if both != ([good.artifact],) * 2}
    ended = "shown and saved: %s" % wrong if wrong else "well"
    cluster.judged("no playbook: only the corrected first version stays", ended, WATCHED)
    cluster.wipe()  # the next scenario needs the first version


def shown(cluster: Cluster, host: str) -> list[str]:
    return [s["artifact"] for s in cluster.lab.get(host, "/api/slices").get("slices", [])]


def saved(cluster: Cluster, host: str) -> list[str]:
    """The slices in the newest state that the host has saved."""
    newest = "cat $(ls -dt /var/lib/aether-state/*Z-*/ | head -1)state.json"
    state = json.loads(cluster.lab.pool.exec(host, "sh", "-c", newest).stdout)
    return [s["artifact"] for blueprint in state["blueprints"] for s in blueprint["slices"]]


def provoke_autoscaler(cluster: Cluster, has_scaled: Callable[[], bool]) -> None:
    """It wants busy hosts, and far more requests at once than in the minute before."""
    members = cluster.addresses(cluster.members, APPLICATION_PORT) * 4

    def ask(member: str, ends: float) -> None:
        while time.monotonic() < ends and not has_scaled():
            for _request in range(20):
                failure(member, "GET", cluster.slice.route)

    busy = [subprocess.Popen(["nice", "sh", "-c", "while :; do :; done"]) for _loop in range(8)]
    try:
        for _burst in range(3):
            time.sleep(QUIET)
            with ThreadPoolExecutor(len(members)) as pool:
                pool.map(ask, members, [time.monotonic() + 25] * len(members))
            if has_scaled():
                return
    finally:
        for process in busy:
            process.kill()
            process.wait()
    raise ScenarioFailed("the autoscaler did nothing")


def former_version_goes_again(cluster: Cluster) -> None:
    """a jump of the load makes the autoscaler start a former version; the keepers replace it"""
    cluster.prepare(3)  # two instances, so the first version has room for one more
    cluster.play_first("keeper", cluster.members, *KEEPERS)
    first, host = cluster.slice, cluster.members["n1"]
    new = next_version(first, cluster.lab.folder / "good.jar")
    measured(cluster, new, "a version that replaces one with fewer instances")
    provoke_autoscaler(cluster, lambda: first.artifact in shown(cluster, host))
    began = time.monotonic()

    def is_back() -> bool:
        return all(cluster.running(*member) == [new.artifact] for member in cluster.members.items())

    cluster.lab.wait(is_back, "the keepers", 180)
    what = "no playbook: the autoscaler starts a former version; until the released one runs again"
    cluster.judged(what, "well", time.monotonic() - began)
    cluster.wipe()  # the next scenario needs the first version


def fifty_releases(cluster: Cluster) -> None:
    """50 releases of 5 MB in a row, the last like the first; with -e aether_heap=512m"""
    cluster.prepare(5)
    on_each(cluster)
    first, what = cluster.slice, "one of 50 versions of 5 MB"
    try:
        seconds = [release_large(cluster, first, 5, what, number) for number in range(1, 51)]
    finally:
        cluster.slice = first
    cluster.wipe()  # an old entry of one of these versions would start the clock of the next run
    if seconds[-1] > 2 * seconds[0] + 1:
        raise ScenarioFailed("the first took %.1f s, the last %.1f s" % (seconds[0], seconds[-1]))


SCENARIOS = (
    large_slice,
    changes_in_a_row,
    answers_after_a_power_cut,
    apart_after_a_power_cut,
    corrected_first_release,
    former_version_goes_again,
    fifty_releases,
)
