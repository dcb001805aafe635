# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Each migration runs exactly once, or the deployment stops."""

from __future__ import annotations

import zipfile

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    application,
    deploy,
)
from support.clusters.deploying import QUICK, SHOP, members
from support.clusters.rc4_members import OPEN, Members
from support.files.slice_jars import blueprint_jar, slice_jar
from support.hosts.disks import run

pytestmark = pytest.mark.usefixtures("quick_deployments")
FIRST, SECOND, THIRD = "V001__a.sql", "V002__b.sql", "V003__c.sql"


@pytest.fixture
def cluster(tmp_path):
    slice_jar(tmp_path / "cart-1.0.0.jar", "org.example:cart:1.0.0")
    with members(tmp_path) as started:
        started.jar = tmp_path / "shop.jar"
        yield started


def build(cluster, *files):
    return blueprint_jar(cluster.jar, SHOP % ("1.0.0", "1.0.0"), *files)


def send(cluster, *files, **options):
    jar = build(cluster, *files) if files else cluster.jar
    return run(deploy, cluster, cluster.disks, src=str(jar), **QUICK, **options)


def ran(cluster):
    cluster.wait_for_quiet()
    return cluster.nodes["n1"].store.get("database/database")["ran"]


def codes(error):
    return [refusal["code"] for refusal in error.value.data["refusals"]]


def test_a_misnamed_migration_is_refused_before_anything_is_sent(cluster):
    with pytest.raises(AetherError, match=r"nothing was sent.*schema/V002_b\.sql"):
        send(cluster, FIRST, "V002_b.sql")
    assert cluster.get("n1", "/api/blueprints") == {}


@pytest.mark.lengthy
@pytest.mark.parametrize("late", [SECOND, "V000__z.sql", "R__views.sql"])
def test_a_new_file_below_the_version_runs_once(cluster, late):
    send(cluster, FIRST, THIRD)
    assert send(cluster, FIRST, late, THIRD)["release"]["migrated"] == {"database": [late]}
    assert not send(cluster)["changed"]
    assert ran(cluster) == [FIRST, THIRD, late]


@pytest.mark.lengthy
def test_a_file_that_was_changed_after_it_ran_stops_the_deployment(cluster):
    send(cluster, FIRST)
    with zipfile.ZipFile(build(cluster), "a") as jar:
        jar.writestr(f"schema/{FIRST}", "SELECT 2;")
    with pytest.raises(AetherError) as error:
        send(cluster)
    assert (error.value.kind, ran(cluster)) == ("not_migrated", [FIRST])


def test_a_baseline_needs_the_statement_and_a_lower_one_repeats_nothing(cluster):
    send(cluster, FIRST, SECOND)
    lower = {"baseline": "database", "version": 1}
    with pytest.raises(AetherError) as error:
        run(application, cluster, cluster.disks, **lower)
    assert codes(error) == ["baseline"]
    assert run(application, cluster, cluster.disks, **lower, allow=["baseline"])["changed"]
    send(cluster, FIRST, SECOND, THIRD)
    assert ran(cluster) == [FIRST, SECOND, THIRD]


@pytest.mark.lengthy
def test_an_earlier_baseline_stops_the_next_migration_until_the_table_is_checked(cluster):
    send(cluster, FIRST)
    for key in cluster.get("n1", "/api/config/overrides"):
        if key.startswith("aether-migrations."):
            cluster.request("DELETE", "n1", f"/api/config/{key}")
    cluster.post("n1", "/api/schema/baseline/database?version=2")
    cluster.wait_for_quiet()
    with pytest.raises(AetherError) as error:
        send(cluster, FIRST, SECOND, THIRD)
    assert codes(error) == ["baseline"]
    send(cluster, allow=["baseline"])
    assert ran(cluster) == [FIRST, SECOND, THIRD], "the table decides, and it lacked the row"


def test_rc4_has_no_baseline(tmp_path):
    toml = OPEN + '[database]\nname = "shop"\n'
    with Members(tmp_path, toml, bad_migration="V002").start_all() as cluster:
        cluster.refusal(deploy, **cluster.build("1.0.0", "", FIRST, SECOND))
        error = cluster.refusal(application, baseline="database", allow=["baseline"])
        assert error.kind == "cannot" and "rejects a baseline" in error.message
