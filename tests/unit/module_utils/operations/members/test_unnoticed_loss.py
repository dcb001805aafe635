# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A recovery does not wait for minutes until a survivor that does not lead notices the loss."""

from contextlib import closing

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.api.client import Client
from ansible_collections.pragmatica.aether.plugins.module_utils.api.endpoints import parse_endpoints
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.dialect.api import (  # noqa: E501
    v1,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.plan import (
    plan_info,
)
from simnode.testing import SimCluster
from support.clusters.fakes import host, run

THREE = ["n1", "n2", "n3"]
LOST = ["n1", "n2"]


@pytest.fixture
def three():
    with SimCluster(3, time_factor=1) as cluster:
        cluster.start_all()
        cluster.add_member("n4")  # a single node would never become active
        yield cluster


def plan_without_the_lost(cluster, **options):
    return run(
        plan_info,
        cluster,
        ids=["n3", "n4"],
        hosts=[host(cluster, "n3", THREE), host(cluster, "n4", active=False)],
        change="full_restart",
        confirmed_dead=LOST,
        allow_small=True,
        allow_even=True,
        **options,
    )


def test_the_survivor_notices_the_loss_only_after_the_state_is_saved(three):
    for node in LOST:
        three.kill(node)
    assert plan_without_the_lost(three)["plan"]["save"]
    assert three.connected("n3") > 0
    assert plan_without_the_lost(three, phase="saved")["plan"]["steps"]
    assert three.connected("n3") == 0


def test_members_that_still_run_are_not_taken_for_lost(three):
    with pytest.raises(AetherError, match="still connected"):
        plan_without_the_lost(three, phase="saved")
    assert three.connected("n3") == 2


def test_the_probe_reaches_four_lost_members_of_seven():
    lost = [*LOST, "n3", "n4"]
    with SimCluster(7, time_factor=1) as seven:
        seven.start_all()
        for node in lost:
            seven.kill(node)
        endpoint = parse_endpoints(seven.endpoint_list())[-1]
        with closing(Client([endpoint])) as client:
            v1.make_it_send(client, endpoint)
        assert all(seven.nodes["n7"].links[node].full_since for node in lost)


def test_a_recovery_on_new_hosts_does_not_take_dead_connections_for_nodes(three):
    for node in LOST:
        three.kill(node)
    hosts = [*(host(three, node, active=False) for node in LOST), host(three, "n3", THREE)]
    plan = run(plan_info, three, ids=THREE, hosts=hosts, change="full_restart", recover=True)
    assert three.connected("n3") > 0
    assert [step["node"] for step in plan["plan"]["steps"]] == THREE
