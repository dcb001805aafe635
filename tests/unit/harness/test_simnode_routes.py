# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The simulated node loses and regains routes as real ones do (docs/product.md 6)."""

from support.clusters.routed import artifact, routed_cluster


def test_an_unloaded_instance_takes_the_other_routes_of_its_host_along():
    with routed_cluster(3, {"cart": 1, "news": 3}, unloads="news=n1") as cluster:
        assert cluster.hosts("cart") == ["n1"]
        assert cluster.unreachable("cart", "news") == {}
        cluster.scale("news", 2)
        assert cluster.unreachable("cart", "news") == {"cart": ["n2", "n3"]}

        cluster.scale("news", 3)  # a start announces only that slice
        assert cluster.table("n1") == {"/news/": ["n1", "n2", "n3"]}

        cluster.scale("cart", 2)
        assert cluster.table("n1")["/cart/"] == cluster.hosts("cart")[1:]
        assert cluster.unreachable("cart", "news") == {}


def test_only_the_restarted_member_gets_a_complete_table():
    with routed_cluster(3, {"cart": 1}) as cluster:
        cluster.lose_routes()
        cluster.stop("n3")
        cluster.wait_for_quiet()
        cluster.start("n3")
        cluster.wait(lambda: cluster.table("n3") == {"/cart/": ["n1"]}, "the table of n3")
        assert cluster.unreachable("cart") == {"cart": ["n2"]}


def test_the_topology_has_only_what_the_member_has_loaded():
    with routed_cluster(3, {"cart": 1}) as cluster:
        assert cluster.get("n2", "/api/topology") == {}
        assert cluster.get("n1", "/api/topology")["nodes"][1] == {
            "id": "endpoint:GET:/cart",
            "type": "ENDPOINT",
            "label": "GET /cart",
            "sliceArtifact": artifact("cart"),
        }
