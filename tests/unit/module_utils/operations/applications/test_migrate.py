# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Each migration runs exactly once, or the deployment stops."""

from __future__ import annotations

import zipfile

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    deploy,
)
from support.clusters.rc4_members import UNCHECKED, codes

pytestmark = pytest.mark.usefixtures("quick_deployments")
FIRST, SECOND, THIRD = "V001__a.sql", "V002__b.sql", "V003__c.sql"


def build(cluster, *files):
    return cluster.build("1.0.0", "", *files) | UNCHECKED


def ran(cluster):
    return cluster.running["n1"].state.databases["database"]["ran"]


def test_a_misnamed_migration_is_refused_before_anything_is_sent(three):
    error = three.refusal(deploy, **build(three, FIRST, "V002_b.sql"))
    assert error.kind == "bad_input" and "schema/V002_b.sql" in error.message


@pytest.mark.lengthy
@pytest.mark.parametrize("late", [SECOND, "V000__z.sql", "R__views.sql"])
def test_a_new_file_below_the_version_runs_once(cluster, late):
    cluster.task(deploy, **build(cluster, FIRST, THIRD))
    options = build(cluster, FIRST, late, THIRD)
    assert cluster.task(deploy, **options)["release"]["migrated"] == {"database": [late]}
    assert not cluster.task(deploy, **options)["changed"]
    assert ran(cluster) == [FIRST, THIRD, late]


@pytest.mark.lengthy
def test_a_file_that_was_changed_after_it_ran_stops_the_deployment(cluster):
    options = build(cluster, FIRST)
    cluster.task(deploy, **options)
    with zipfile.ZipFile(options["src"]) as jar:
        text = jar.read("META-INF/blueprint.toml")
    with zipfile.ZipFile(options["src"], "w") as jar:
        jar.writestr("META-INF/blueprint.toml", text)
        jar.writestr(f"schema/{FIRST}", "SELECT 2;")
    assert (cluster.refusal(deploy, **options).kind, ran(cluster)) == ("not_migrated", [FIRST])


def test_a_first_version_does_not_start_without_its_tables(cluster):
    cluster.switch_all(bad_migration="V001")
    assert cluster.refusal(deploy, **build(cluster, FIRST)).kind == "not_migrated"
    assert (cluster.active(), cluster.blueprints()) == ({}, [])


@pytest.mark.lengthy
def test_the_baseline_of_another_tool_stops_migrations_until_the_table_is_checked(cluster):
    cluster.task(deploy, **build(cluster, "R__views.sql"))
    for key in cluster.get("n1", "/config/overrides"):
        if key.startswith("aether-migrations."):
            cluster.request("n1", "DELETE", f"/api/v1/config/{key}")
    with cluster._changing():
        leader = cluster.running["n1"]
        baseline = {**leader.state.schemas["database"], "lastMigration": "V002__baseline"}
        leader.write(schemas={"database": baseline})
    options = build(cluster, FIRST, SECOND)
    assert codes(cluster.refusal(deploy, **options)) == ["baseline"]
    cluster.task(deploy, allow=["baseline"], **options)
    assert ran(cluster)[1:] == [FIRST, SECOND], "the table decides, and it lacked the rows"
