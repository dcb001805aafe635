# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""An autoscaling group replaces one of three hosts, as clients see it behind HAProxy.

For all settings of README, add -e aether_slice_instances=80%.
"""

from __future__ import annotations

import time

from cluster import Cluster
from serving import counts, extra_vars, measured, serving
from topics import Period


def replace_one_of_three(cluster: Cluster) -> None:
    """one of three hosts is gone, and a fresh one takes its id: n2, in a second run n3, then n1"""
    with serving(cluster, 3):
        dead = ("n2", "n3", "n1")[cluster.turns["replacement"] % 3]
        cluster.turns["replacement"] += 1
        old_host = cluster.members[dead]
        survivors = cluster.without(dead)
        after = {**cluster.members, dead: cluster.free_host(dead, cluster.members)}
        before = counts(cluster)
        cluster.lose_power(dead)
        for survivor in survivors:
            cluster.wait_until_unseen(dead, by=survivor)
        cluster.members = survivors  # the measurement must not ask the lost host
        options = extra_vars(aether_replace=dead, aether_confirm_dead=dead)
        with measured(cluster, f"`replace_node`: {dead} of 3 at a new address") as run:
            # One member restarts without a drain. What that costs is counted, and has no limit.
            began = time.time()
            try:
                run.change("replace_node", after, *options)
            finally:
                run.gaps.append(Period(began, time.time()))
            now = counts(cluster)
            fewer = [artifact for artifact in before if now.get(artifact, 0) < before[artifact]]
            run.faults += [f"{artifact} has fewer instances" for artifact in fewer]
        cluster.boot_without_node(old_host)
    cluster.members = {}  # other scenarios expect each node on the host of its name


SCENARIOS = (replace_one_of_three,)
