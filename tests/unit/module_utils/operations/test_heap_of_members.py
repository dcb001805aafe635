# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What deploy, status and capacity say about the heap of a simulated cluster."""

import httpx
import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.host.jars.slice_jar import (
    read_slice,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    deploy,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import (
    capacity_info,
    info,
)
from simnode.testing import SimCluster
from support.files.slice_jars import slice_jar
from support.hosts.disks import LocalDisks, run, start

BLUEPRINT = """\
id = "org.example:shop:{0}"
[[slices]]
artifact = "org.example:cart:{0}"
instances = 3
"""


class Shop:
    def __init__(self, cluster, folder):
        self.cluster = cluster
        self.folder = folder
        self.disks = LocalDisks(folder, cluster.ids)
        start(cluster, self.disks)

    def deploy(self, version, methods, check_mode=False, allow=()):
        routes = [("GET", f"/cart/r{number}", "public") for number in range(methods)]
        slice_jar(self.folder / f"cart-{version}.jar", f"org.example:cart:{version}", (), routes)
        file = self.folder / "shop.toml"
        file.write_text(BLUEPRINT.format(version))
        given = {"src": str(file), "min_healthy_time": 0.1, "stand_in": False}
        given.update(folder=str(self.folder), check_mode=check_mode, allow=allow)
        return run(deploy, self.cluster, self.disks, **given)["msg"]

    def call(self, methods):
        for node in self.cluster.nodes.values():
            for number in range(methods):
                url = f"http://127.0.0.1:{node.settings.app_port}/cart/r{number}"
                httpx.get(url, trust_env=False).raise_for_status()

    def attention(self):
        return run(info, self.cluster, self.disks, compare=True)["attention"]

    def capacity(self):
        return run(capacity_info, self.cluster, self.disks, window=0.1)


@pytest.fixture
def shop(tmp_path):
    with SimCluster(3, cpu=0.4) as cluster:
        yield Shop(cluster, tmp_path)


def test_all_three_name_the_heap_before_any_request(shop):
    warning = "Set aether_heap: 512m in the inventory, and run rolling_restart. [small_heap]"
    for check_mode in (True, False):
        with pytest.raises(AetherError, match="aether_heap: 512m.*aether_deploy_allow=small_heap"):
            shop.deploy("1.0.0", methods=10, check_mode=check_mode)
    assert warning in shop.deploy("1.0.0", methods=10, allow=["small_heap"])
    assert "runs already" in shop.deploy("1.0.0", methods=10)
    (entry,) = shop.attention()
    assert "heap of 256 MB. Set aether_heap: 512m in the inventory" in entry["sentence"]
    assert entry["play"] == "rolling_restart"
    before = shop.capacity()
    assert (before["advice"]["action"], before["history"]["fitting_heap"]) == ("size_up", "512m")

    for node in shop.cluster.ids:
        shop.cluster.set(node, heap_mb=512)
    shop.cluster.wait(lambda: not shop.attention(), "the larger heap to show")
    after = shop.capacity()
    assert after["advice"]["action"] == "hold"
    assert "215 MB on each member, which fits the heap of 512 MB." in str(after["table"])


def test_a_previous_version_counts_with_what_it_has_served(shop):
    assert "heap" not in shop.deploy("1.0.0", methods=5)
    shop.call(methods=4)
    assert shop.attention() == []
    deployed = shop.deploy("2.0.0", methods=5, allow=["small_heap"])
    assert "it frees the 80 MB of previous versions." in deployed
    (entry,) = shop.attention()
    assert entry["sentence"].endswith("it frees the 80 MB of previous versions.")


def test_methods_without_a_route_count_by_their_requests(tmp_path):
    lines = ["request.classes=shop.Add,shop.Remove,shop.Count"]
    routes = [("GET", "/cart/count", "public")]
    jar = slice_jar(tmp_path / "cart.jar", "org.example:cart:1.0.0", routes=routes, more=lines)
    assert read_slice(jar).methods == 3
