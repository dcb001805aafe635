# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A member that misses the removal of an instance goes on calling it, until that is repaired."""

from unittest.mock import Mock

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.drains import (
    eviction,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.instances import (
    moves,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    routes as repair,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members import (
    quorum_check,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import info
from support.clusters.fakes import run
from support.clusters.routed import artifact
from support.clusters.subscribers import connect, keeper_of, shop, tend, unload_unnoticed

pytestmark = pytest.mark.usefixtures("quick_routes")


def losing(cluster):
    """Publish through each member until it has called every instance once."""
    return sorted({member for _call in range(4) for member in cluster.losing("cart", "mail")})


@pytest.mark.lengthy
@pytest.mark.parametrize("by", ["a play", "a keeper"])
def test_status_names_the_caller_and_a_start_repairs_it(by):
    with shop(3, {"cart": 3, "mail": 3}, routed="") as cluster:
        unload_unnoticed(cluster)
        assert losing(cluster) == ["n2"]
        status = run(info, cluster)
        sentence = (
            "Lost messages and calls: n2 still sends some to mail on n3, which no longer runs it."
        )
        assert {"sentence": sentence, "play": "site"} in status["attention"]
        assert status["routes"]["lost_messages"] == [artifact("mail")]

        if by == "a play":
            run(repair, cluster)
        else:
            tend(cluster, keeper_of(cluster, "n1"))
        assert losing(cluster) == []
        assert run(info, cluster)["routes"]["problems"] == []


@pytest.mark.lengthy
def test_the_caller_restarts_if_nothing_can_start_on_that_node():
    with shop(3, {"cart": 2, "mail": 3}, routed="", unloads="cart=n3") as cluster:
        unload_unnoticed(cluster)
        assert losing(cluster) == ["n2"]
        cluster.post("n1", "/api/node/drain/n3", {})
        cluster.wait(lambda: "n3" not in cluster.hosts("cart"), "the drain")

        assert run(quorum_check, cluster, settle_timeout=5.0)["restart"] == ["n2"]
        with pytest.raises(AetherError, match="n2 still sends some to mail on n3"):
            run(repair, cluster)
        keeper = keeper_of(cluster, "n2")
        tend(cluster, keeper)
        keeper.node._restart_gracefully.assert_called_once()


@pytest.mark.lengthy
def test_a_member_stops_only_when_nobody_calls_it():
    with shop(5, {"cart": 1, "mail": 4}, routed="") as cluster:
        member = max(set(cluster.hosts("mail")) - {"n1", *cluster.hosts("cart")})
        caller = min(set(cluster.ids) - {"n1", member})
        cluster.set(caller, misses_removals=1)
        with connect(cluster) as writing:
            writing.observe()
            assert eviction.Eviction(writing, member, writing.members, 0).run() == ""
        assert not cluster.nodes[caller].switches.misses_removals
        assert member not in cluster.hosts("mail")
        assert losing(cluster) == []


def test_a_slice_that_nobody_calls_needs_no_repair():
    with shop(3, {"cart": 3}, publishers="", subscribers="", unloads="cart=n3") as cluster:
        cluster.set("n2", misses_removals=1)
        cluster.post("n1", "/api/scale", {"artifact": artifact("cart"), "instances": 2})
        cluster.wait(lambda: not cluster.nodes["n2"].switches.misses_removals, "the unload")
        assert run(info, cluster)["routes"]["problems"] == []


@pytest.mark.lengthy
def test_the_count_is_set_again_if_the_leader_has_missed_the_removal():
    with shop(3, {"cart": 3, "mail": 3}, routed="") as cluster, connect(cluster) as writing:
        writing.observe()
        moving = moves.Moves(writing)
        moving.write = Mock(wraps=moving.write)
        counted_hosts = moving._counted_hosts

        def with_stale_entry(name):
            return counted_hosts(name) if moving.write.call_count > 1 else set(cluster.ids)

        moving._counted_hosts = with_stale_entry
        moving.scale(artifact("cart"), 2)
        assert moving.write.call_count == 2
        assert len(cluster.hosts("cart")) == 2
