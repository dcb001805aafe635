# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What scale_slices, thresholds, migrations and undeploy meet on simulated members."""

from dataclasses import replace
from types import SimpleNamespace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.api.management.settings import (
    DEFAULT_THRESHOLDS,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    application,
    blueprint,
    deploy,
    migrate,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.plan import (
    plan_checks,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state import (
    state,
    threshold,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving import saved
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.difference import difference
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.state import State
from support.clusters.rc4_members import CART, DATABASE, Members

pytestmark = pytest.mark.usefixtures("quick_deployments")

LAG = "entity.checkpoint.lag.max"


@pytest.mark.lengthy
def test_the_built_in_threshold_is_state_only_with_other_levels(tmp_path):
    path = str(tmp_path / "state")
    with Members(tmp_path).start_all() as cluster:
        assert not cluster.in_session(lambda session: session.last.witness.evidence)
        assert not cluster.task(threshold, metric=LAG, warning=5000, critical=10000)["changed"]
        cluster.task(threshold, metric="cpu.usage", warning=0.5, critical=0.6)
        cluster.task(state, state="saved", path=path)
        assert LAG not in saved.read(path).state.thresholds
        cluster.start_all().task(state, path=path)
        assert LAG in [entry["metric"] for entry in cluster.get("n1", "/thresholds")]

        path = str(tmp_path / "later")
        cluster.task(threshold, metric=LAG, warning=1, critical=2)
        cluster.task(state, state="saved", path=path)
        restored = cluster.start_all().task(state, path=path)["state"]
        assert restored["thresholds"][LAG] == {"warning": 1, "critical": 2}


def test_a_state_that_was_saved_with_the_built_in_threshold_does_not_differ():
    now = State(thresholds=DEFAULT_THRESHOLDS)
    earlier = replace(now, thresholds={**DEFAULT_THRESHOLDS, LAG: (5000.0, 10000.0)})
    assert difference(earlier, now, DEFAULT_THRESHOLDS).sentences() == []


@pytest.mark.parametrize("has_run", [False, True])
@pytest.mark.lengthy
def test_a_failed_migration_holds_no_member_once_its_application_is_gone(tmp_path, has_run):
    with Members(tmp_path, DATABASE, bad_migration="bad").start_all() as cluster:
        if has_run:
            cluster.task(deploy, **cluster.build("1.0.0"))
        cluster.refusal(deploy, **cluster.build("1.1.0", "", "V001__bad.sql"))
        if has_run:
            assert cluster.in_session(plan_checks.migrating)
            assert "has failed" in cluster.attention()
            cluster.task(blueprint, id="org.example:shop", state="absent")
        assert cluster.task(application)["databases"][0]["status"] == "failed"
        assert not cluster.in_session(plan_checks.migrating)
        assert "migration" not in cluster.attention()
        assert "[migrating]" in cluster.refusal(deploy, **cluster.build("1.2.0")).message


@pytest.mark.parametrize(
    ("section", "reason"),
    [("database", "no table 'carts': 42P01"), ("database.stock", "the leader's journal has")],
)
def test_the_reason_of_a_failed_migration_is_read_from_the_last_line(section, reason):
    journal = "Schema migration failed for database: no table 'carts': 42P01\nAnother line"
    answers = SimpleNamespace(values={"n1": journal})
    disks = SimpleNamespace(folders={}, ask=lambda *_words, **_options: answers)
    found = migrate.why_failed(SimpleNamespace(disks=disks), section)
    assert found.startswith(reason) and "Another" not in found


def test_too_few_instances_are_refused_also_in_a_dry_run(tmp_path):
    with Members(tmp_path).start_all() as cluster:
        cluster.task(deploy, **cluster.build("1.0.0"))
        for count, is_dry in ((2, True), (2, False), (1, False)):
            error = cluster.refusal(blueprint, artifact=CART, instances=count, check_mode=is_dry)
            assert (error.kind, error.data["refusals"][0]["code"]) == ("refused", "few_instances")
