# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What clients see of changes with default settings. Use the options of growing.py, but no -e.

These scenarios take the members that the one before has left, whatever their ids.
"""

from __future__ import annotations

import contextlib
import time
from collections.abc import Iterator

from calm import MOST_FAILED, MOST_FAILED_IN_REPLACEMENT, QUIET_FOR, followers, peak_of_load
from cluster import Cluster, ScenarioFailed, ids
from growing import MESSAGES, MOST_LOST
from replacement import lost_for_good
from serving import (
    Run,
    counts,
    deploy_options,
    extra_vars,
    measured,
    scale_by_api,
    serving,
    wait_for_instances,
)
from several_slices import chosen
from subscriptions import require_topics
from under_load import CALM

FAILING_VERSION = 9
REFUSALS = ("no_check_path", "lost_messages")


def smallest_restart(cluster: Cluster) -> None:
    """restart three members"""
    with serving(cluster, 3, any_ids=True), within_limits(cluster, "`rolling_restart` of 3") as run:
        run.play("rolling_restart")


def smallest_grow(cluster: Cluster) -> None:
    """add two members to three; no row may be written twice"""
    with serving(cluster, 3, any_ids=True):
        grown = cluster.with_new(*[node for node in ids(7) if node not in cluster.members][:2])
        for node in grown.keys() - cluster.members.keys():
            cluster.lab.wipe(grown[node])  # so each run includes the installation
        with within_limits(cluster, "`add_node` 3 -> 5") as run:
            run.most_repeated = 0
            run.change("add_node", grown)


def smallest_shrink(cluster: Cluster) -> None:
    """raise each count above the blueprint's, as the autoscaler does, and remove two of five"""
    with serving(cluster, 5, any_ids=True):
        for artifact, count in cluster.deployed.slices.items():
            scale_by_api(cluster, artifact, count + 1)
            wait_for_instances(cluster, artifact, count + 1)
        leaving = followers(cluster)[:2]
        with within_limits(cluster, "`remove_node` 5 -> 3, after the counts were raised") as run:
            run.change("remove_node", cluster.without(*leaving), *extra_vars(aether_remove=leaving))


def smallest_bad_version(cluster: Cluster) -> None:
    """a version that answers 500 is refused, and with a check path and consent rolled back"""
    what = "`deploy` of a version that answers 500: refused, then allowed and rolled back"
    with serving(cluster, 3, any_ids=True):
        failing = chosen(cluster).version(FAILING_VERSION, cluster.lab.folder, can_insert=False)
        options = deploy_options(failing, consents=False)
        consent = extra_vars(
            aether_check_path=cluster.settings.topics[0].request("check").path,
            aether_deploy_allow=["lost_messages"],
        )
        with within_limits(cluster, what) as run, run.disturbed():
            run.most_failed = float("inf")  # the new version serves until it is rolled back
            run.most_lost = 1
            run.fewest_instances = 0  # of the version that is replaced
            refused = cluster.play("deploy", cluster.members, *options)
            if not refused.code or not all(f"[{code}]" in refused.text for code in REFUSALS):
                raise ScenarioFailed("deploy was not refused")
            if not cluster.play("deploy", cluster.members, *options, *consent).code:
                raise ScenarioFailed("deploy succeeded")
            if counts(cluster).keys() != cluster.deployed.slices.keys():
                run.faults.append(f"the cluster wants {counts(cluster)}")


def smallest_rest(cluster: Cluster) -> None:
    """ten quiet minutes after peaks of load: no count may fall below the blueprint's"""
    what = "ten quiet minutes after a peak of load"
    with serving(cluster, 3, any_ids=True), within_limits(cluster, what) as run:
        run.linger = 0
        run.took = QUIET_FOR
        peak_of_load()
        time.sleep(QUIET_FOR)
        usual = cluster.deployed.slices
        lowered = {
            each.artifact for each in run.wanted.changes if each.after < usual[each.artifact]
        }
        run.faults += [f"{artifact} fell below its count" for artifact in sorted(lowered)]


def smallest_replace(cluster: Cluster) -> None:
    """replace a dead member of three at a new address"""
    with serving(cluster, 3, any_ids=True):
        dead = followers(cluster)[0]
        options = extra_vars(aether_replace=dead, aether_confirm_dead=dead)
        what = "`replace_node` of 1 of 3 at a new address"
        with lost_for_good(cluster, dead) as after, within_limits(cluster, what) as run:
            run.most_failed = MOST_FAILED_IN_REPLACEMENT
            run.most_lost = 1  # a member restarts without a drain
            run.fewest_instances = 1
            run.change("replace_node", after, *options)


@contextlib.contextmanager
def within_limits(cluster: Cluster, what: str) -> Iterator[Run]:
    """Measure a block after which each slice must have the instances of its blueprint."""
    require_topics(cluster)
    with measured(cluster, f"by default: {what}", CALM, publishing=MESSAGES) as run:
        run.most_failed = MOST_FAILED
        run.may_fail_afterwards = True
        run.most_lost = MOST_LOST
        run.must_run = cluster.deployed.slices
        yield run


SCENARIOS = (
    smallest_restart,
    smallest_grow,
    smallest_shrink,
    smallest_bad_version,
    smallest_rest,
    smallest_replace,
)
