# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Simulated nodes grow to the largest cluster and shrink again, with each step of the plans."""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members import (
    quorum_check,
)
from simnode.testing import SimCluster
from support.clusters.fakes import run
from support.hosts.node_hosts import SHOP, Host, change
from support.plays.planning import planned

pytestmark = pytest.mark.large

STATES = {"join": "started", "restart": "restarted", "stop": "stopped"}
FIFTEEN = ["n%d" % number for number in range(1, 16)]


def carry_out(cluster, hosts, plan):
    assert plan["refusals"] == [] and plan["steps"]
    for step in plan["steps"]:
        host = hosts[step["node"]]
        host.peers = step["peers"]
        change(cluster, host, STATES[step["action"]], step=step, read_timeout=5)
    ids = plan["members"]
    found = run(quorum_check, cluster, ids=ids, require="complete", timeout=30, settle_timeout=30)
    assert found["lists"] == dict.fromkeys(ids, sorted(ids))
    assert found["msg"].endswith("All slices are active.")
    assert all(cluster.get(node, "/api/blueprints") for node in ids)
    return ids


def test_from_three_to_fifteen_members_and_back():
    with SimCluster(3, time_factor=0.4) as cluster:
        cluster.start_all()
        assert cluster.request("POST", "n1", "/api/blueprint", SHOP)[0] == 200
        cluster.wait_for_quiet()
        for node in FIFTEEN[3:]:
            cluster.add_member(node)
        hosts = {node: Host(cluster, node, running=node in cluster.nodes) for node in FIFTEEN}
        assert carry_out(cluster, hosts, planned(cluster, "add")) == FIFTEEN
        plan = planned(cluster, "remove", remove=FIFTEEN[3:], read_timeout=5)
        assert carry_out(cluster, hosts, plan) == FIFTEEN[:3]
        assert [node for node, host in hosts.items() if host.running] == FIFTEEN[:3]
