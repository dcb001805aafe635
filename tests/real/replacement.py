# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""An autoscaling group replaces one of three hosts, as clients see it behind HAProxy.

For all settings of README, add -e aether_slice_instances=80%.
"""

from __future__ import annotations

import contextlib
import time
from collections.abc import Iterator

from cluster import Cluster
from serving import counts, extra_vars, measured, serving
from topics import Period


def replace_one_of_three(cluster: Cluster) -> None:
    """one of three hosts is gone, and a fresh one takes its id: n2, in a second run n3, then n1"""
    with serving(cluster, 3):
        dead = ("n2", "n3", "n1")[cluster.turns["replacement"] % 3]
        cluster.turns["replacement"] += 1
        before = counts(cluster)
        options = extra_vars(aether_replace=dead, aether_confirm_dead=dead)
        what = f"`replace_node`: {dead} of 3 at a new address"
        with lost_for_good(cluster, dead) as after, measured(cluster, what) as run:
            # One member restarts without a drain. What that costs is counted, and has no limit.
            began = time.time()
            try:
                run.change("replace_node", after, *options)
            finally:
                run.gaps.append(Period(began, time.time()))
            now = counts(cluster)
            fewer = [artifact for artifact in before if now.get(artifact, 0) < before[artifact]]
            run.faults += [f"{artifact} has fewer instances" for artifact in fewer]
    cluster.members = {}  # other scenarios expect each node on the host of its name


@contextlib.contextmanager
def lost_for_good(cluster: Cluster, dead: str) -> Iterator[dict[str, str]]:
    """Switch off the member's host, and yield the members with an empty host in its place."""
    old_host = cluster.members[dead]
    new_host = cluster.free_host(dead, cluster.members)
    cluster.stop_keeper(new_host)
    cluster.lab.wipe(new_host)
    after = {**cluster.members, dead: new_host}
    cluster.lose_power(dead)
    cluster.members = cluster.without(dead)  # a measurement must not ask the lost host
    try:
        for survivor in cluster.members:
            cluster.wait_until_unseen(dead, by=survivor)
        yield after
    finally:
        cluster.boot_without_node(old_host)


SCENARIOS = (replace_one_of_three,)
