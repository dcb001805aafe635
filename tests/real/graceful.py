# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Changes of members as clients see them behind HAProxy, with slices that call each other.

With -e aether_graceful=false, the same scenarios show what the switch saves and costs.
"""

from __future__ import annotations

import os
import signal
import time
from collections.abc import Mapping, Sequence

from balancer import KEEPER_PORT
from client import failure
from cluster import SMALL, Cluster, ids
from serving import MOST_FAILED, counts, extra_vars, measured, serving
from upgrade import build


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


def graceful_upgrade(cluster: Cluster) -> None:
    """upgrade five members to another build, which they keep"""
    with serving(cluster, 5):
        lab = cluster.lab
        lab.jar = build(lab.jar, lab.folder / time.strftime("build-%H%M%S.jar"))
        change(cluster, "upgrade", "5", cluster.members, stops=5)


def graceful_replace(cluster: Cluster) -> None:
    """one of five members moves to a new host while its old one still serves"""
    with serving(cluster, 5):
        old = cluster.members["n5"]
        options = extra_vars(aether_replace="n5", aether_old_host=old)
        after = cluster.with_new("n5")
        change(cluster, "replace_node", "1 of 5", after, *options, stops=5, others=[old])
        cluster.lab.wipe(old)


def graceful_shrink(cluster: Cluster) -> None:
    """remove two members of five"""
    with serving(cluster, 5):
        after = cluster.without("n4", "n5")
        change(cluster, "remove_node", "5 -> 3", after, "-e", "aether_remove=n5,n4", stops=5)


def graceful_keepers(cluster: Cluster) -> None:
    """all keepers get new files at once, and then one is killed"""
    what = "`site` with new keepers, then one is killed"
    with serving(cluster, 3), measured(cluster, what) as run, run.disturbed():
        run.most_failed = 0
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
    with serving(cluster, 3), measured(cluster, what) as run, run.disturbed():
        run.most_failed = 3 * MOST_FAILED
        lab, config = cluster.lab, cluster.settings.config
        lab.play_until("rolling_restart", ids(3), "Draining n2", kill, given=config, **SMALL)
        if not why_not_ready(cluster, "n2"):
            run.faults.append("n2 had not left the balancer")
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
        what = "no playbook: the leader of 3 is killed; `/ready` of the others stays 200"
        cluster.judged(what, "; ".join(filter(None, answers)) or "well", time.monotonic() - began)
        cluster.play_first("site", cluster.members)


def why_not_ready(cluster: Cluster, node: str) -> str | None:
    return failure(cluster.addresses([node], KEEPER_PORT)[0], "GET", "/ready")


def change(
    cluster: Cluster,
    play: str,
    sizes: str,
    after: Mapping[str, str],
    *words: str,
    stops: int,
    others: Sequence[str] = (),
) -> None:
    """Measure a play that stops so many members, and must not cost a slice any instance."""
    before = counts(cluster)
    with measured(cluster, f"`{play}`: {sizes}") as run:
        if "aether_graceful=false" not in cluster.settings.play_options:
            run.most_failed = MOST_FAILED * stops
        run.change(play, after, *words, others=others)
        now = counts(cluster)  # the autoscaler may have added instances
        for artifact, count in before.items():
            if now.get(artifact, 0) < count:
                run.faults.append(f"{artifact} has fewer instances")


SCENARIOS = (
    graceful_restart_3,
    graceful_grow,
    graceful_restart_5,
    graceful_reboot,
    graceful_upgrade,
    graceful_replace,
    graceful_shrink,
    graceful_keepers,
    graceful_killed_play,
    graceful_killed_leader,
)
