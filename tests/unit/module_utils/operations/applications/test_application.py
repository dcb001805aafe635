# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What is released, migrations that run again, and an application that is removed."""

from __future__ import annotations

import json

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    application,
    blueprint,
    deploy,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.blueprint_files import (
    note_of,
)
from support.clusters.rc4_members import SHOP, UNCHECKED

pytestmark = pytest.mark.usefixtures("quick_deployments")

FILE = SHOP % ("1.0.0", "1.0.0")
# As Aether logs it, on several lines.
FAILED = """Schema migration failed (transient) for 'database': no connection — retrying in 5s (1/3)
Schema migration failed (permanent) for 'database': Schema migration FAILED for datasource 'x'.

Cause: syntax error at or near (attempt 1/3).
Classification: PERMANENT — automatic retry will not help.
"""


@pytest.mark.lengthy
def test_what_is_released_and_what_was_not(cluster):
    cluster.switch_all(slice_fail="cart:1.1")
    assert cluster.task(application)["application_table"] == ["(no application is released)"]
    cluster.task(deploy, **cluster.build("1.0.0", "instances = 3\n") | UNCHECKED)
    [shop] = cluster.task(application)["applications"]
    assert (shop["version"], shop["outcome"]) == ("org.example:shop:1.0.0", "released")
    assert shop["since"].endswith("UTC")
    kept = cluster.get("n1", "/config/overrides")[note_of(shop["blueprint"])]
    assert json.loads(kept) == FILE + "instances = 3\n", "a saved state lacks nothing"
    cluster.refusal(deploy, **cluster.build("1.1.0") | UNCHECKED)
    [shop] = cluster.task(application)["applications"]
    assert shop["version"] == "org.example:shop:1.0.0"
    assert shop["outcome"].startswith("org.example:shop:1.1.0 failed: An instance does not")
    assert cluster.task(blueprint, id="org.example:shop", state="absent")["changed"]
    assert cluster.task(application)["applications"] == []
    cluster.apply(FILE)
    [shop] = cluster.task(application)["applications"]
    assert (shop["since"], shop["outcome"]) == (None, None), "another tool has applied it"


@pytest.mark.lengthy
def test_a_failed_migration_is_explained_and_runs_again(cluster):
    cluster.task(deploy, **cluster.build("1.0.0") | UNCHECKED)
    cluster.switch_all(bad_migration="V001")
    cluster.hosts.journal = FAILED.encode()
    error = cluster.refusal(deploy, **cluster.build("1.1.0", "", "V001__a.sql"))
    assert "V001__a.sql has failed: syntax error at or near. The new" in error.message
    [database] = cluster.task(application)["databases"]
    assert (database["status"], database["reason"]) == ("failed", "syntax error at or near")
    error = cluster.refusal(application, retry="database.stock")
    assert "It knows those of: database." in error.message
    cluster.switch_all(bad_migration="")
    assert cluster.task(application, retry="database", check_mode=True)["changed"]
    assert cluster.task(application, retry="database")["databases"][0]["status"] == "completed"
    assert not cluster.task(application, retry="database")["changed"]


def test_the_version_of_a_migration_may_be_a_date(cluster):
    cluster.task(deploy, **cluster.build("1.0.0", "", "V20260131__a.sql") | UNCHECKED)
    assert cluster.task(application)["databases"][0]["version"] == 20260131


def test_a_cluster_without_a_majority_is_no_error(cluster):
    cluster.kill("n2", "n3")
    found = cluster.task(application)
    assert found["application_table"] == []
    assert found["msg"].startswith("No member in sync with a quorum answers.")
    assert "unknown where slices are" in found["slice_table"][0]
    assert cluster.refusal(application, retry="database").kind == "no_member_answers"
