# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Most hosts are lost for good, and new ones take their place. The cluster has keepers."""

from __future__ import annotations

from cluster import Cluster
from self_healing import AFTERWARDS, outage
from serving import counts, extra_vars, measured, serving

LOST = ("n1", "n2")
NEW = ("n4", "n5")


def recover_on_new_hosts(cluster: Cluster) -> None:
    """the leader and another member of three are lost; recover goes on with two new hosts"""
    with serving(cluster, 3):
        slices = set(counts(cluster))
        everyone = cluster.with_new(*NEW)
        recovered = {node: host for node, host in everyone.items() if node not in LOST}
        for node in NEW:
            cluster.lab.wipe(everyone[node])

        def survivor_has_saved() -> bool:
            return all(cluster.lab.has_saved(artifact, everyone["n3"]) for artifact in slices)

        cluster.lab.wait(survivor_has_saved, "the keeper to save the state")
        options = extra_vars(aether_remove=LOST, aether_remove_dead=True, aether_yes=True)
        with measured(cluster, "`recover`: 2 of 3 are gone, two hosts are new") as run, outage(run):
            run.linger = AFTERWARDS
            cluster.lose_power(*LOST)
            run.change("recover", recovered, *options)
            run.took = cluster.lab.results[-1].seconds
            if missing := slices - set(counts(cluster)):
                run.faults.append(f"not restored: {', '.join(sorted(missing))}")
        for node in LOST:
            cluster.boot_without_node(everyone[node])


SCENARIOS = (recover_on_new_hosts,)
