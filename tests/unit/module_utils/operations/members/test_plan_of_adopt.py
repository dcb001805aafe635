# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plan of adopt, against a simulated cluster."""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.plan import (
    plan_info,
)
from simnode.testing import SimCluster
from support.clusters.fakes import host, run

THREE = ["n1", "n2", "n3"]


@pytest.fixture(scope="module")
def cluster():
    with SimCluster(3) as made:
        made.start_all()
        yield made


def planned(cluster, by_hand):
    """The inventory names another release than the one that runs."""
    peers = [host(cluster, node)["peer"] for node in THREE]
    runs = {"peers": peers, "release": "runs", "process": "", "notes": []}
    runs.update(repositories=["local"], jars=[])
    hosts = []
    for node in THREE:
        seen = {"release": "", "releases": [], "peers": ["${PEERS}"]}
        seen = seen if node in by_hand else {"release": "runs", "releases": ["runs"]}
        more = {"wanted_release": "named", "adoption": runs if node in by_hand else None}
        hosts.append({**host(cluster, node, **seen), **more})
    return run(plan_info, cluster, change="adopt", hosts=hosts, ids=THREE)["plan"]


def test_every_member_restarts_with_its_own_release_and_the_leader_last(cluster):
    plan = planned(cluster, THREE)
    assert sorted(step["node"] for step in plan["steps"]) == THREE
    assert plan["steps"][-1]["node"] == plan["leader"]
    found = {(step["action"], step["release"], step["release_from"]) for step in plan["steps"]}
    assert found == {("restart", "runs", "")}


@pytest.mark.parametrize("by_hand", [["n1"], []])
def test_members_that_are_adopted_have_no_step(cluster, by_hand):
    assert [step["node"] for step in planned(cluster, by_hand)["steps"]] == by_hand
