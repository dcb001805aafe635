# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The changes with a downtime, in this order on one cluster that has entities."""

from __future__ import annotations

import hosts as sandbox
import pytest
from inventories import as_ini
from lab import THREE, Lab

LOSS = {"aether_allow_data_loss": True}


@pytest.fixture(scope="module")
def lab(tmp_path_factory):
    folder = tmp_path_factory.mktemp("restarts")
    with Lab("restarts", [*THREE, "n4"], folder, streams="entity:orders/2") as made:
        made.write_inventory = as_ini
        made.variables["aether_state_dir"] = str(folder / "states")
        made.play("site")
        made.deploy_shop()
        yield made


def test_no_entity_is_lost_without_consent(lab):
    before = lab.node_ids()
    assert "[data_loss]" in lab.play("full_restart", ok=False).text
    assert lab.node_ids() == before


def test_full_restart_changes_the_secret_and_reboots_all_hosts(lab):
    (lab.folder / "patch.yml").write_text("- command: touch /etc/patched /run/old")
    lab.variables["aether_previous_cluster_secret"] = lab.variables["aether_cluster_secret"]
    lab.variables["aether_cluster_secret"] = "another secret of the cluster"
    given = {**LOSS, "aether_reboot": "always", "aether_maintenance_tasks": "patch.yml"}
    result = lab.play("full_restart", given=given)
    del lab.variables["aether_previous_cluster_secret"]
    assert "There is a downtime" in result.text and "orders" in result.text
    assert all(lab.succeeds(host, "test -e /etc/patched -a ! -e /run/old") for host in THREE)
    assert lab.serves() and lab.is_enabled("n1")


def test_an_upgrade_that_does_not_form_rolls_back_with_fresh_ids(lab):
    release = lab.release("n1")
    before = lab.node_ids()
    bad_jar = str(sandbox.jar("rc4+never_ready=true"))
    with lab.watched() as witness, witness.excusing("upgrade"):
        result = lab.play(
            "upgrade", ok=False, given=LOSS, aether_jar=bad_jar, aether_ready_timeout=30
        )
    assert "[went_back]" in result.text, result.tail()
    assert lab.release("n1") == release
    assert lab.serves() and lab.node_ids().isdisjoint(before)


def test_recover_brings_the_application_back_without_a_lost_host(lab):
    members = ["n1", "n2", "n4"]
    lab.wait_until_saved("org.example:shop")
    lab.power_off("n2", "n3")
    lab.wait(lambda: not lab.runs("n1"), "the last node to halt")
    lab.power_on("n2")
    given = {**LOSS, "aether_remove": "n3", "aether_remove_dead": True}
    lab.play("recover", hosts=lab.hosts, given=given)
    assert lab.serves(members)
    assert lab.admitted("n1") == members
    lab.power_on("n3")  # the cluster has no seat for it
    assert not lab.runs("n3") and lab.is_cluster(members)
