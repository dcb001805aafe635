# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Changes of members as clients see them behind HAProxy, with slices that call each other.

With -e aether_graceful=false, the same scenarios show what the switch saves and costs.
"""

from __future__ import annotations

import contextlib
import json
import os
import signal
import time
from collections.abc import Iterator, Mapping

import judge
from balancer import KEEPER_PORT
from client import Requests, failure
from cluster import APPLICATION_PORT, MEASURED, SMALL, Cluster, ScenarioFailed, TargetMissed, ids
from several_slices import chosen

VARIABLES = {"aether_graceful": True, "aether_keeper": True, "aether_yes": True}
MOST_FAILED = 2  # requests for each member that stops


def graceful_restart_3(cluster: Cluster) -> None:
    """restart three members that each run every slice"""
    with serving(cluster, 3):
        change(cluster, "rolling_restart", "3", cluster.members, stops=3)


def graceful_grow(cluster: Cluster) -> None:
    """add two members to three"""
    with serving(cluster, 3):
        change(cluster, "add_node", "3 -> 5", cluster.with_new("n4", "n5"), stops=3)


def graceful_restart_5(cluster: Cluster) -> None:
    """restart five members"""
    with serving(cluster, 5):
        change(cluster, "rolling_restart", "5", cluster.members, stops=5)


def graceful_reboot(cluster: Cluster) -> None:
    """reboot five hosts"""
    with serving(cluster, 5):
        change(cluster, "rolling_reboot", "5", cluster.members, stops=5)


def graceful_shrink(cluster: Cluster) -> None:
    """remove two members of five"""
    with serving(cluster, 5):
        if max(counts(cluster).values()) > 3:  # by the autoscaler; the play would ask for this
            deploy(cluster)
        after = cluster.without("n4", "n5")
        change(cluster, "remove_node", "5 -> 3", after, "-e", "aether_remove=n5,n4", stops=5)


def graceful_keepers(cluster: Cluster) -> None:
    """all keepers get new files at once, and then one is killed"""
    what = "`site` with new keepers, then one is killed"
    with serving(cluster, 3), measured(cluster, what, most_failed=0):
        for host in cluster.members.values():
            program = "/opt/aether-keeper/aether_keeper.py"
            cluster.lab.pool.exec(host, "sh", "-c", "echo '# old' >> " + program)
        cluster.play_first("site", cluster.members)
        time.sleep(5)
        cluster.lab.pool.exec("n2", "systemctl", "kill", "--signal=KILL", "aether-keeper")
        time.sleep(10)


def graceful_killed_play(cluster: Cluster) -> None:
    """a play is killed during a drain: the member returns by itself, and a second run finishes"""

    def kill(process) -> None:
        os.killpg(process.pid, signal.SIGKILL)

    what = "`rolling_restart`: 3, killed during a drain, and run again"
    with serving(cluster, 3), measured(cluster, what, 3 * MOST_FAILED) as faults:
        lab, config = cluster.lab, cluster.settings.config
        lab.play_until("rolling_restart", ids(3), "n2 still runs", kill, given=config, **SMALL)
        faults += [] if why_not_ready(cluster, "n2") else ["n2 had not left the balancer"]
        lab.wait(lambda: not why_not_ready(cluster, "n2"), "n2 to get traffic again", 100)
        cluster.play_first("rolling_restart", cluster.members)


def graceful_killed_leader(cluster: Cluster) -> None:
    """the leader is killed, and the other members stay in the balancer"""
    with serving(cluster, 3):
        cluster.lab.pool.exec("n1", "systemctl", "kill", "--signal=KILL", "aether")
        began, answers = time.monotonic(), set()
        while time.monotonic() - began < 50:  # an election, and the return of the leader
            answers |= {why_not_ready(cluster, node) for node in ("n2", "n3")}
            time.sleep(0.25)
        what = "no play: the leader of 3 is killed; `/ready` of the others stays 200"
        cluster.judged(what, "; ".join(filter(None, answers)) or "well", time.monotonic() - began)
        cluster.play_first("site", cluster.members)


@contextlib.contextmanager
def serving(cluster: Cluster, size: int) -> Iterator[None]:
    """So many members with keepers, which run the application."""
    previous, cluster.lab.variables = cluster.lab.variables, VARIABLES
    try:
        cluster.prepare(size, with_state=False)
        if not counts(cluster):
            cluster.play_first("keeper", cluster.members)
            deploy(cluster)
        yield
    finally:
        cluster.lab.variables = previous


def deploy(cluster: Cluster) -> None:
    application = chosen(cluster)
    values = {"blueprint": str(application.file), "aether_jars": [*map(str, application.folders)]}
    cluster.play_first("deploy", cluster.members, "-e", json.dumps(values))


def counts(cluster: Cluster) -> dict[str, int]:
    slices = cluster.lab.get(cluster.members["n1"], "/api/slices").get("slices", [])
    return {entry["artifact"]: entry["targetInstances"] for entry in slices}


def why_not_ready(cluster: Cluster, node: str) -> str | None:
    return failure(cluster.addresses([node], KEEPER_PORT)[0], "GET", "/ready")


def change(
    cluster: Cluster, play: str, sizes: str, after: Mapping[str, str], *words: str, stops: int
) -> None:
    is_off = "aether_graceful=false" in cluster.settings.play_options
    most_failed = float("inf") if is_off else MOST_FAILED * stops
    with measured(cluster, "`%s`: %s" % (play, sizes), most_failed) as faults:
        result = cluster.play(play, {**cluster.members, **after}, *words)
        faults += ["the play failed: " + judge.reason(result.output)] if result.code else []
        cluster.members = dict(after)


@contextlib.contextmanager
def measured(cluster: Cluster, what: str, most_failed: float) -> Iterator[list[str]]:
    """Report the block as one run. It may add faults to the list."""
    application, before, faults = chosen(cluster), counts(cluster), []
    members = ["%s:%d" % (cluster.lab.ips[host], APPLICATION_PORT) for host in ids(5)]
    with Requests(members, *(application.post or [application.route])) as requests:
        began = time.monotonic()
        yield faults
        seconds = time.monotonic() - began
    faults += cluster.faults(cluster.members)
    after = counts(cluster)
    # The autoscaler may have added instances.
    faults += ["%s has fewer instances" % a for a, n in before.items() if after.get(a, 0) < n]
    too_many = ["%d failed requests" % requests.failed] if requests.failed > most_failed else []
    record = {
        **dict.fromkeys(MEASURED),
        "what": "%s, %s" % (what, application.name),
        "ended": "; ".join(faults + too_many) or "well",
        "seconds": round(seconds, 1),
        "requests": requests.sent,
        "failed_requests": requests.failed,
        "instances": [list(before.values()), list(after.values())],
    }
    name = what + time.strftime(" %H%M%S")
    cluster.keep(name, cluster.lab.results[-1].output, record, *sorted(requests.failures))
    cluster.settings.report(record)
    if faults:
        raise ScenarioFailed(record["ended"])
    if too_many:
        raise TargetMissed(record["ended"])


SCENARIOS = (
    graceful_restart_3,
    graceful_grow,
    graceful_restart_5,
    graceful_reboot,
    graceful_shrink,
    graceful_keepers,
    graceful_killed_play,
    graceful_killed_leader,
)
