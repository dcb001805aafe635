# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What is released, migrations that are repaired, and an application that is removed."""

from __future__ import annotations

import json
import sys

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    application,
    blueprint,
    deploy,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.blueprint_files import (
    note_of,
)
from simnode.testing import SimCluster
from support.clusters.deploying import FAILED, QUICK, ROUTES, SHOP, failure, members, release
from support.files.slice_jars import blueprint_jar, slice_jar
from support.hosts.disks import run

pytestmark = pytest.mark.usefixtures("quick_deployments")


def asked(cluster, **options):
    return run(application, cluster, cluster.disks, **options)


def test_what_is_released_and_what_was_not(tmp_path):
    untimed = {"check_path": None, "min_healthy_time": 0.0, "healthy_deadline": 60.0}
    with members(tmp_path, slice_fail="cart:1.1") as cluster:
        assert asked(cluster)["application_table"] == ["(no application is released)"]
        release(cluster, tmp_path, "1.0.0", **untimed)
        [shop] = asked(cluster)["applications"]
        assert (shop["version"], shop["outcome"]) == ("org.example:shop:1.0.0", "released")
        assert shop["since"].endswith("UTC")
        kept = cluster.get("n1", "/api/config/overrides")[note_of(shop["blueprint"])]
        assert json.loads(kept) == SHOP % ("1.0.0", "1.0.0"), "a saved state lacks nothing"
        failure(cluster, tmp_path, "1.1.0", **untimed)
        [shop] = asked(cluster)["applications"]
        assert shop["version"] == "org.example:shop:1.0.0"
        assert shop["outcome"].startswith("org.example:shop:1.1.0 failed: An instance does not")
        found = run(blueprint, cluster, cluster.disks, id="org.example:shop", state="absent")
        assert found["changed"] and asked(cluster)["applications"] == []
        text = SHOP % ("1.0.0", "1.0.0")
        assert cluster.request("POST", "n1", "/api/blueprint", text)[0] == 200
        [shop] = asked(cluster)["applications"]
        assert (shop["since"], shop["outcome"]) == (None, None), "another tool has applied it"


def test_what_the_product_has_removed_is_deleted_for_good(tmp_path):
    """Else the keepers apply it again."""
    absent = {"id": "org.example:shop:1.0.0", "state": "absent"}
    with members(tmp_path, slice_fail="cart") as cluster:
        cluster.set("n1", artifacts="org.example")
        text = SHOP % ("1.0.0", "1.0.0")
        assert cluster.request("POST", "n1", "/api/blueprint", text)[0] == 200
        cluster.wait(lambda: cluster.get("n1", "/api/blueprints") == {}, "the blueprint to go")
        done = run(blueprint, cluster, cluster.disks, **absent)
        assert [action["method"] for action in done["actions"]] == ["DELETE"]
        assert not run(blueprint, cluster, cluster.disks, **absent)["changed"]


@pytest.mark.lengthy
def test_a_deletion_also_removes_the_copy_that_a_killed_deployment_has_left(tmp_path, monkeypatch):
    def build(version):
        slice_jar(tmp_path / f"{version}.jar", f"org.example:cart:{version}", routes=ROUTES)
        file = tmp_path / "all.toml"
        file.write_text(SHOP % (version, version) + "instances = 3\n")
        return {"src": str(file), "check_path": "/cart/count", **QUICK}

    with members(tmp_path) as cluster:
        run(deploy, cluster, cluster.disks, **build("1.0.0"))
        monkeypatch.setattr(deploy.Deployer, "apply", lambda _: sys.exit())
        with pytest.raises(SystemExit):
            run(deploy, cluster, cluster.disks, **build("1.1.0"))
        assert "shop-former" in str(cluster.get("n1", "/api/blueprints"))
        run(blueprint, cluster, cluster.disks, id="org.example:shop", state="absent")
        assert cluster.get("n1", "/api/blueprints") == {}


def test_migrations_are_tried_again_or_skipped(tmp_path):
    with members(tmp_path, bad_migration="V001") as cluster:
        release(cluster, tmp_path, "1.0.0")
        cluster.disks.journal = FAILED.encode()
        slice_jar(tmp_path / "cart-1.1.0.jar", "org.example:cart:1.1.0")
        jar = blueprint_jar(tmp_path / "shop.jar", SHOP % ("1.1.0", "1.1.0"), "V001__a.sql")
        failure(cluster, tmp_path, "1.1.0", src=str(jar))
        [database] = asked(cluster)["databases"]
        assert (database["status"], database["reason"]) == ("failed", "syntax error at or near")
        with pytest.raises(AetherError) as error:
            asked(cluster, retry="database.stock")
        assert "It knows those of: database." in error.value.message
        for node in cluster.ids:
            cluster.set(node, bad_migration="")
        assert asked(cluster, retry="database")["databases"][0]["status"] == "completed"
        lowered = asked(cluster, baseline="database", version=0, allow=["baseline"])
        assert lowered["databases"][0]["version"] == 0
        assert not asked(cluster, baseline="database", version=0)["changed"]


def test_the_version_of_a_migration_may_be_a_date(tmp_path):
    with members(tmp_path) as cluster:
        release(cluster, tmp_path, "1.0.0")
        slice_jar(tmp_path / "cart-1.1.0.jar", "org.example:cart:1.1.0")
        jar = blueprint_jar(tmp_path / "shop.jar", SHOP % ("1.1.0", "1.1.0"), "V20260131__a.sql")
        release(cluster, tmp_path, "1.1.0", src=str(jar))
        assert asked(cluster)["databases"][0]["version"] == 20260131


def test_a_cluster_without_a_majority_is_no_error():
    with SimCluster(3) as cluster:
        cluster.start("n1")
        cluster.wait(lambda: cluster.connected("n1") == 0, "n1 to answer")
        found = run(application, cluster, None)
        with pytest.raises(AetherError) as error:
            run(application, cluster, None, retry="database")
    assert error.value.kind == "no_member_answers"
    assert found["application_table"] == []
    assert found["msg"].startswith("No member in sync with a quorum answers.")
    assert "unknown where slices are" in found["slice_table"][0]
