# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the tests of gates share: a change that restarts, and how a run must stop."""

from __future__ import annotations

from support.clusters.routed import blueprint

OTHER_HEAP = {"aether_heap": "300m"}


def assert_stopped(run, host, task, started=()):
    assert [(failure.host, failure.task) for failure in run.failures] == [(host, task)]
    assert run.code != 0
    assert set(run.started) == set(started)
    assert not run.locked


def active_instances(cluster):
    slices = cluster.get("n1", "/api/slices/status")["slices"]
    return sum(each["state"] == "ACTIVE" for entry in slices for each in entry["instances"])


def deploy_cart(cluster, instances):
    """As if long ago: after recent starts, a change would wait for repeated writes."""
    cluster.post("n1", "/api/blueprint", blueprint("shop", cart=instances))
    cluster.wait(lambda: active_instances(cluster) == instances, "the instances")
    cluster.wait_for_quiet()
    for node in cluster.nodes.values():
        node.events.clear()
