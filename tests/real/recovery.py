# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A cluster with keepers loses most of its hosts, or its power, and gets its application back."""

from __future__ import annotations

import os
import signal
import time

from cluster import Cluster, ScenarioFailed
from self_healing import AFTERWARDS, outage
from serving import (
    Run,
    another_version,
    attention,
    counts,
    deploy_options,
    extra_vars,
    measured,
    serving,
)

LOST = ("n1", "n2")
NEW = ("n4", "n5")
REMOVAL = extra_vars(aether_remove="n5,n4")
MOST_VERSIONS = 3  # that a keeper saves for one resize
KEEPERS_RESTORE = 420  # seconds


def recover_on_new_hosts(cluster: Cluster) -> None:
    """the leader and another member of three are lost; recover goes on with two new hosts"""
    with serving(cluster, 3):
        slices = set(counts(cluster))
        everyone = cluster.with_new(*NEW)
        recovered = {node: host for node, host in everyone.items() if node not in LOST}
        for node in NEW:
            cluster.lab.wipe(everyone[node])
        wait_until_saved(cluster, everyone["n3"])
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


def power_cut_in_removal(cluster: Cluster) -> None:
    """all hosts lose power half-way through remove_node, which then runs again"""
    with serving(cluster, 5):
        five = list(cluster.members)

        def cut_power(playbook) -> None:
            cluster.lose_power(*five)
            os.killpg(playbook.pid, signal.SIGKILL)

        def is_restored() -> bool:
            time.sleep(2)
            return counts(cluster).keys() == cluster.deployed.slices.keys()

        with measured(cluster, "power cut of all hosts during `remove_node`") as run, outage(run):
            cluster.play_until("remove_node", "Step 2 of 5 done", cut_power, *REMOVAL)
            cluster.boot(*five)
            cluster.lab.wait(is_restored, "the keepers to restore the state", KEEPERS_RESTORE)
            run.change("remove_node", cluster.without(*NEW), *REMOVAL)
            expect_newest(run)


def recover_onto_removed_hosts(cluster: Cluster) -> None:
    """after a removal and a deployment, two of three are lost, and the removed hosts return"""
    if len(cluster.members) != 3 or not all(map(cluster.lab.saved_versions, NEW)):
        shrink(cluster)
    with serving(cluster, 3):
        cluster.deployed = another_version(cluster)
        cluster.play_first("deploy", cluster.members, *deploy_options(cluster.deployed))
        wait_until_saved(cluster, "n1")
        lost = [cluster.members["n2"], cluster.members["n3"]]
        recovered = {"n1": cluster.members["n1"], **{node: node for node in NEW}}
        with measured(cluster, "`recover`: onto hosts that were removed") as run, outage(run):
            cluster.lose_power("n2", "n3")
            cluster.members = recovered
            run.play("recover", *extra_vars(aether_confirm_dead="n2,n3"))
            expect_newest(run)
        for host in lost:
            cluster.lab.reinstall(host)


def recover_interrupted(cluster: Cluster) -> None:
    """two of three are reinstalled; Ctrl-C ends recover, and the command of status finishes it"""
    with serving(cluster, 3, any_ids=True):
        survivor, *reinstalled = (cluster.members[node] for node in sorted(cluster.members))
        wait_until_saved(cluster, survivor)
        with measured(cluster, "`recover`: interrupted, then as printed") as run, outage(run):
            for host in reinstalled:
                cluster.lab.reinstall(host)
            cluster.lab.wait(lambda: not cluster.lab.ready(survivor), "the loss to show", 200)
            cluster.play_until("recover", "Step 2 of 3 done", cluster.lab.interrupt)
            run.play(*cluster.play("status", cluster.members).commands[0])
            expect_newest(run)


def shrink(cluster: Cluster) -> None:
    with serving(cluster, 5):
        wait_until_saved(cluster, "n1")
        before = cluster.lab.saved_versions("n1")[-1]
        cluster.play_first("remove_node", cluster.members, *REMOVAL)
        cluster.members = cluster.without(*NEW)
        time.sleep(AFTERWARDS)
        if (saved := cluster.lab.saved_versions("n1")[-1] - before) > MOST_VERSIONS:
            raise ScenarioFailed(f"the removal has saved {saved} versions")


def wait_until_saved(cluster: Cluster, host: str) -> None:
    def has_saved() -> bool:
        return all(cluster.lab.has_saved(artifact, host) for artifact in cluster.deployed.slices)

    cluster.lab.wait(has_saved, "the keeper to save the state")


def expect_newest(run: Run) -> None:
    """Demand the last deployment at the inventory's counts. The seconds are the last playbook's."""
    cluster = run.cluster
    run.linger = AFTERWARDS
    run.took = cluster.lab.results[-1].seconds
    run.require_usual_counts()
    if "saved state" in attention(cluster):
        run.faults.append("status names a lost state")


SCENARIOS = (
    recover_on_new_hosts,
    power_cut_in_removal,
    recover_onto_removed_hosts,
    recover_interrupted,
)
