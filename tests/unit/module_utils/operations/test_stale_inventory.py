# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Nothing is installed for a cluster whose members the inventory does not all list."""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    artifact,
    blueprint,
    deploy,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state import state
from simrc4.world import SECRET
from support.clusters.rc4_members import FiveMembers
from support.files.slice_jars import slice_jar
from support.hosts.disks import LocalDisks, run

SHOP = 'id = "org.example:shop:1.0.0"\n[[slices]]\nartifact = "org.example:cart:%s"\n'


def test_three_of_five_members_get_nothing_new(tmp_path):
    def options_for(version):
        slice_jar(tmp_path / ("cart-%s.jar" % version), "org.example:cart:" + version)
        (tmp_path / "shop.toml").write_text(SHOP % version)
        return {"src": str(tmp_path / "shop.toml"), "min_healthy_time": 0.0}

    def with_three(task, **options):
        return run(
            task,
            cluster,
            three,
            cluster_secret=SECRET,
            endpoints=cluster.endpoint_list()[:3],
            **options,
        )

    def is_refused(task, **options):
        with pytest.raises(AetherError, match=r"n4-1, n5-1, .*\[not_in_inventory\]"):
            with_three(task, **options)

    with FiveMembers(tmp_path) as cluster:
        cluster.start_all()
        five = cluster.hosts
        three = LocalDisks(tmp_path, cluster.ids[:3])
        run(deploy, cluster, five, cluster_secret=SECRET, **options_for("1.0.0"))
        assert not with_three(deploy, **options_for("1.0.0"))["changed"]
        with_three(state, state="saved", path=str(tmp_path / "state"))

        jar = {"artifact": "org.example:cart:1.1.0", "src": str(tmp_path / "cart-1.1.0.jar")}
        is_refused(deploy, **options_for("1.1.0"))
        is_refused(deploy, check_mode=True, **options_for("1.1.0"))
        is_refused(artifact, **jar)
        with_three(blueprint, id="org.example:shop", state="absent")
        is_refused(blueprint, content=SHOP % "1.0.0")
        is_refused(state, path=str(tmp_path / "state"))
        assert not list(tmp_path.glob("hosts/**/1.1.0"))
        assert not cluster.get("n1", "/blueprints").get("blueprints")

        three.is_whole_cluster = False  # the task has the option endpoints
        assert with_three(artifact, **jar)["changed"]


def test_deploy_names_only_the_inventory_if_that_lacks_the_leader(tmp_path):
    slice_jar(tmp_path / "cart-1.0.0.jar", "org.example:cart:1.0.0")
    (tmp_path / "shop.toml").write_text(SHOP % "1.0.0")
    with FiveMembers(tmp_path) as cluster:
        cluster.start_all()
        three = LocalDisks(tmp_path, cluster.ids[1:4])
        options = {"endpoints": cluster.endpoint_list()[1:4], "src": str(tmp_path / "shop.toml")}
        with pytest.raises(
            AetherError, match="made. The inventory lacks n1-1, n5-1, and may"
        ) as error:
            run(deploy, cluster, three, cluster_secret=SECRET, check_mode=True, **options)
    assert [refusal["code"] for refusal in error.value.data["refusals"]] == ["not_in_inventory"]
