# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the action _aether_inventory_check says before a change, without a play."""

from __future__ import annotations

import pytest
from ansible.errors import AnsibleError
from ansible.template import trust_as_template
from ansible_collections.pragmatica.aether.plugins.action import _aether_inventory_check
from ansible_collections.pragmatica.aether.plugins.filter.filters import uses_facts
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.limits import CONFIG_SIZE
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.cluster import members
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.controller_files import (
    wrong_files,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.variables import (
    HostVariables,
    value_of,
)
from support.files.large_inputs import DEPLOYMENTS
from support.plays.checked_commands import HostVars, checked
from support.plays.command_inventories import inventory_of
from support.plays.windows import CLOSED, OPEN


@pytest.mark.parametrize("change", ["replace", "full_restart"])
def test_change_that_has_to_end_needs_an_open_window(change):
    refused = checked(change, aether_window=CLOSED)
    assert refused["failed"]
    assert "No changes were made: it is outside of aether_window" in refused["msg"]
    assert "failed" not in checked(change, aether_window=OPEN)
    assert checked(change, aether_window=CLOSED, check_mode=True)["msg"] == refused["msg"]


def test_change_that_may_be_continued_needs_none():
    assert "failed" not in checked("restart", aether_window=CLOSED)


def test_folder_of_reports_that_cannot_be_written(tmp_path):
    (tmp_path / "file").touch()
    refused = checked(aether_report_dir=str(tmp_path / "file" / "reports"))
    assert refused["failed"]
    assert "Not a directory. Name another folder. [no_report]" in refused["msg"]


def test_reports_are_for_those_who_name_a_folder(tmp_path):
    folder = str(tmp_path / "reports")
    report = checked(aether_report_dir=folder)["report"]
    assert report == {"folder": folder, "cluster": "aether_nodes"}
    assert "report" not in checked(aether_report_dir="")


BROKEN = "has a template in database.password that Ansible cannot read"


@pytest.mark.parametrize("password", ["Xy{{z}}7", "Xy{{ z }}7", "Xy{{7", "{{z}}", "{{ vault_db }}"])
def test_no_refusal_shows_a_password(password):
    """One with braces looks like a template."""
    config = {"database": {"username": "shop", "password": trust_as_template(password)}}
    refused = checked(aether_config=config)
    assert refused["failed"] and "aether_config of n1 " + BROKEN in refused["msg"]
    assert "Xy" not in str(refused) and "'shop'" not in str(refused)


def test_a_dead_member_needs_no_facts_to_leave():
    """Those of a living one are gathered all the same: its folders may follow from them."""
    heap = trust_as_template("{{ ansible_facts.memtotal_mb }}m")
    assert "uses facts of the host" in checked(aether_heap=heap)["msg"]
    assert (
        "uses facts of the host" in checked("replace", aether_heap=heap, aether_replace="n1")["msg"]
    )
    for given in ({"aether_remove": "n9,n1"}, {"aether_remove": ["n1"]}):
        assert "failed" not in checked("remove", aether_heap=heap, **given)
        known = HostVars(n1={"aether_heap": heap, **given})
        assert uses_facts("n1", known, True)
        assert value_of("aether_heap", HostVariables(known, "n1")) == "512m"
    by_id = {"aether_node_id": "node-7", "aether_remove": "node-7"}
    assert "failed" not in checked("remove", aether_heap=heap, **by_id)


def test_a_vault_value_that_nothing_uses_may_be_missing():
    missing = trust_as_template("{{ vault_missing }}")
    assert "failed" not in checked(
        aether_tls=False, aether_cluster_secret=missing, aether_client_key=missing
    )
    assert checked(aether_cluster_secret=missing)["failed"]


def test_a_file_that_a_play_could_not_write_after_its_work(tmp_path, monkeypatch):
    given = {"aether_release_file": "%s/out/r.json" % tmp_path}
    monkeypatch.setattr(_aether_inventory_check, "given_by_command", given.get)
    assert "the controller has no folder %s/out" % tmp_path in checked(play=given)["msg"]
    (tmp_path / "out").mkdir()
    assert "failed" not in checked(play=given)


def test_a_blueprint_that_is_missing_is_refused_before_the_lock_is_taken(tmp_path):
    missing = checked(play={"aether_blueprint": "shop.toml"})["msg"]
    assert "The controller has no file shop.toml. Correct aether_blueprint." in missing
    assert "failed" not in checked(play={"aether_blueprint": "shop.toml", "aether_via": "n1"})
    (tmp_path / "shop.toml").touch()
    assert "failed" not in checked(
        play={"aether_blueprint": "shop.toml", "playbook_dir": str(tmp_path)}
    )
    assert "failed" not in checked(play={"aether_blueprint": "org.example:shop:1.0.0"})
    assert "failed" not in checked(aether_blueprint="shop.toml")  # of the inventory


@pytest.mark.parametrize("name", DEPLOYMENTS)
def test_a_build_past_a_limit_is_refused_before_the_lock_is_taken(tmp_path, name):
    limit, make = DEPLOYMENTS[name]
    given = {"aether_blueprint": str(make(tmp_path))}
    (refusal,) = wrong_files(inventory_of(given), ["deploy"], {}.get)
    assert limit.exceeded in refusal
    assert refusal.endswith("[bad_input]")

    outcome = tmp_path / "release.json"
    given["aether_release_file"] = str(outcome)
    assert list(wrong_files(inventory_of(given), ["deploy"], {}.get)) == [refusal]
    assert '"kind": "bad_input"' in outcome.read_text()


def test_a_configuration_past_a_limit_is_refused_before_the_lock_is_taken():
    refused = checked(aether_host_config={"app": {"text": "x" * CONFIG_SIZE.most}})
    assert CONFIG_SIZE.exceeded in refused["msg"]


def test_an_address_that_leads_every_host_to_itself():
    for address in ("localhost", "127.0.0.1", "0.0.0.0", "localhost.localdomain"):
        hosts = {"n1": {"aether_address": address}, "n2": {"ansible_host": "198.51.100.12"}}
        with pytest.raises(AnsibleError, match="the address of n1 is %s, where no" % address):
            members(hosts, hosts)
    assert len(members({"n1": {"aether_address": "127.0.0.1"}}, ["n1"])) == 1  # on one machine


def test_a_variable_of_a_host_in_another_form():
    found = checked(aether_remove=["n4", "n5"], aether_balancer_checks="")["translated"]
    assert {entry["name"]: entry["value"] for entry in found} == {
        "aether_remove": "n4,n5",
        "aether_balancer_checks": 5,
    }


def test_names_and_folders_of_services():
    refused = checked(aether_keeper_dir="/run/aether-state", aether_service_name="a/b")["msg"]
    assert "aether_service_name of n1 is 'a/b'. Use letters" in refused
    assert "aether_keeper_dir of n1 is '/run/aether-state'. " in refused
    assert "Use another folder, such as" in refused
