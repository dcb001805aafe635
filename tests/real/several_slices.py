# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Applications of several slices: that of --application, or our own in the folder market."""

from __future__ import annotations

import contextlib
import json
import os
import subprocess
import time
from collections.abc import Iterator

import judge
from applications import KEEPERS, on_each
from built import Application, market
from client import Repeated, Requests, failure
from cluster import APPLICATION_PORT, MEASURED, Cluster, ScenarioFailed, ids
from release import outage

FIRST_WITHIN = 45  # seconds for the whole play
BACK_WITHIN = 15  # seconds without an answer, for a version that cannot start
ANSWERS_WITHIN = 30  # seconds after the last host has booted
BOOTS_WITHIN = 300  # seconds; a boot ends when it is the turn of the host's node
SAVED_WITHIN = 15  # seconds until the keepers have a release
REPEATS = 3  # on one cluster, because it takes longer to set it up


def chosen(cluster: Cluster) -> Application:
    return cluster.settings.application or market(cluster.lab.folder)


def first_release(cluster: Cluster) -> None:
    """release an application with busy processors: on new nodes, and again after undeploy"""
    application = chosen(cluster)
    start_empty(cluster)
    with busy_processors():
        for what in ("on nodes that have just started", "after `undeploy`"):
            deploy(cluster, application, "first deployment, " + what, FIRST_WITHIN)
            undeploy(cluster, application)


def new_versions(cluster: Cluster) -> None:
    """a new version of an application while a client asks; then one of its slices cannot start"""
    first = chosen(cluster)
    cluster.prepare(3, with_state=False)
    deploy(cluster, first, "first deployment")
    second = first.version(2, cluster.lab.folder)
    deploy(cluster, second, "a new version")
    bad = first.version(3, cluster.lab.folder, broken=list(first.slices)[-1])
    with Absence(cluster, second) as absence:
        requests = deploy(cluster, bad, "one slice cannot start", stays=second)
    away = max(absence.seconds, outage(requests) if requests else 0.0)
    ended = "well" if away <= BACK_WITHIN else "the former version was away for too long"
    cluster.judged("`deploy`: %s, until the former version answers" % first.name, ended, away)
    undeploy(cluster, first)


def two_applications(cluster: Cluster) -> None:
    """five hosts with two applications lose power three times; both answer after 30 seconds"""
    application = chosen(cluster)
    cluster.prepare(5)
    on_each(cluster)
    deploy(cluster, application, "beside another application")
    start_keepers(cluster)
    for _cut in range(REPEATS):
        cut_power(cluster, "two applications", application, cluster.slice.route)
    cluster.wipe()


def shared_library(cluster: Cluster) -> None:
    """our application with its library: two releases, add_node, a power cut, full restarts"""
    first = market(cluster.lab.folder)
    cluster.form(3)
    deploy(cluster, first, "with a shared library")
    second = first.version(2, cluster.lab.folder)
    deploy(cluster, second, "a second release with a shared library")
    what = "`add_node`: 3 -> 5 with a shared library"
    cluster.measure(what, "add_node", cluster.with_new("n4", "n5"))
    wait_for_answers(cluster, what + ", until each member answers", second)
    start_keepers(cluster)
    cut_power(cluster, "a shared library", second)
    what = "`full_restart`: 5 with a shared library"
    for _restart in range(REPEATS):
        cluster.measure(what, "full_restart", cluster.members, *KEEPERS, "-e", "aether_yes=true")
        wait_for_answers(cluster, what + ", until each member answers", second)
    cluster.wipe()


def deploy(
    cluster: Cluster,
    application: Application,
    what: str,
    within: float = float("inf"),
    stays: Application | None = None,
) -> Requests | None:
    """Measure the play. ``stays``: the version that must run afterwards, if the play must fail.

    Returns the requests of a client, if a former version answered.
    """
    route, members = application.route, cluster.addresses(cluster.members, APPLICATION_PORT)
    values = {
        "aether_blueprint": str(application.file),
        "aether_jars": [*map(str, application.folders)],
        "aether_deploy_allow": ["lost_messages", "no_check_path", "small_heap"],
    }
    values |= {"aether_check_path": route} if route else {}
    is_served = route and not failure(members[0], "GET", route)
    with Requests(members, route) if is_served else contextlib.nullcontext() as requests:
        result = cluster.play("deploy", cluster.members, "-e", json.dumps(values))
    found = faults(cluster, stays or application)
    if bool(result.code) != bool(stays):
        found.insert(0, "exit code %d: %s" % (result.code, judge.reason(result.output)))
    if result.seconds > within:
        found.append("more than %d s" % within)
    record = {
        **dict.fromkeys(MEASURED),
        "what": "`deploy`: %s, %s" % (application.name, what),
        "ended": "; ".join(found) or "well",
        "seconds": round(result.seconds, 1),
    }
    if requests:
        record.update(requests=requests.sent, failed_requests=requests.failed)
    cluster.keep(record["what"], result.output, record, *(requests.failures if requests else ()))
    cluster.settings.report(record)
    if found:
        raise ScenarioFailed(record["ended"])
    return requests


def undeploy(cluster: Cluster, application: Application) -> None:
    name = application.blueprint["id"].rpartition(":")[0]
    options = ("-e", "aether_blueprint=" + name, "-e", "aether_yes=true")
    cluster.play_first("undeploy", cluster.members, *options)


def loaded_slices(cluster: Cluster) -> list[str]:
    """An artifact for each instance, by the nodes' own word."""
    loaded = []
    for host in cluster.members.values():
        with contextlib.suppress(OSError, ValueError):
            loaded += cluster.lab.get(host, "/api/node/slices").get("slices", [])
    return loaded


class Absence(Repeated):
    """``seconds``: for how long a slice of an application was on no node.

    A route shows only its own slice, which another version may serve meanwhile.
    """

    def __init__(self, cluster: Cluster, application: Application):
        super().__init__((), every=0.5)
        self.cluster, self.slices = cluster, set(application.slices)
        self.seconds, self._looked = 0.0, time.monotonic()

    def once(self) -> None:
        is_away = not self.slices <= set(loaded_slices(self.cluster))
        before, self._looked = self._looked, time.monotonic()
        self.seconds += self._looked - before if is_away else 0.0


def faults(cluster: Cluster, application: Application, *routes: str) -> list[str]:
    """By the nodes' own word, most instances of each slice run. Each member answers each route."""
    found, loaded = [], loaded_slices(cluster)
    for node in cluster.members:
        (address,) = cluster.addresses([node], APPLICATION_PORT)
        told = {r: failure(address, "GET", r) for r in (application.route, *routes) if r}
        found += ["%s answers %s with %s" % (node, r, why) for r, why in told.items() if why]
    for artifact, wanted in application.slices.items():
        if 2 * loaded.count(artifact) < wanted:
            found.append("%s runs %d of %d" % (artifact, loaded.count(artifact), wanted))
    return found


def start_empty(cluster: Cluster) -> None:
    """Three nodes that have just started, without JARs. Booting is quicker than forming anew."""
    if sorted(cluster.members) != ids(3) or cluster.has_state:
        cluster.form(3)
        return
    for host in cluster.members.values():
        cluster.lab.pool.exec(host, "find", "/var/lib/aether/repository", "-type", "f", "-delete")
    boot_anew(cluster)
    cluster.lab.wait(lambda: not cluster.faults(cluster.members), "the cluster to form", 150)


def boot_anew(cluster: Cluster) -> None:
    cluster.lose_power(*cluster.members)
    cluster.boot(*cluster.members)
    for host in cluster.members.values():
        cluster.lab.pool.wait_until_booted(host, BOOTS_WITHIN)


def start_keepers(cluster: Cluster) -> None:
    cluster.play_first("keeper", cluster.members, *KEEPERS)


def cut_power(cluster: Cluster, what: str, application: Application, *routes: str) -> None:
    time.sleep(SAVED_WITHIN)
    boot_anew(cluster)
    what = "no playbook: 5 hosts with %s lose power; from the last boot until each answers" % what
    wait_for_answers(cluster, what, application, *routes)


def wait_for_answers(cluster: Cluster, what: str, application: Application, *routes: str) -> None:
    """Waits longer than it may take, so that the table tells by how much it was late."""
    began = time.monotonic()
    while (found := faults(cluster, application, *routes)) and time.monotonic() - began < 150:
        time.sleep(0.5)
    seconds = time.monotonic() - began
    late = "more than %d s" % ANSWERS_WITHIN if seconds > ANSWERS_WITHIN else ""
    cluster.judged(what, "; ".join(found) or late or "well", seconds)


@contextlib.contextmanager
def busy_processors() -> Iterator[None]:
    """A loop for each processor that has nothing else to do."""
    idle = (os.cpu_count() or 1) - int(os.getloadavg()[0])
    loops = [subprocess.Popen(["sh", "-c", "while :; do :; done"]) for _loop in range(idle)]
    try:
        yield
    finally:
        for process in loops:
            process.kill()
            process.wait()


SCENARIOS = (first_release, new_versions, two_applications, shared_library)
