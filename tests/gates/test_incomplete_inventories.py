# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The playbooks with an inventory that lacks members, and their dry runs."""

from __future__ import annotations

import pytest
from support.plays.gate_checks import deploy

pytestmark = pytest.mark.slow


@pytest.fixture
def five(five_hosts):
    five_hosts.form()
    return five_hosts


def test_status_blames_an_older_inventory(five):
    del five.host_variables["n1"], five.host_variables["n5"]
    run = five.run("pragmatica.aether.status")
    assert run.code == 0
    assert "The inventory lacks n1, n5, and may be outdated" in run.output
    for false_words in ("MAJORITY", "another cluster", "pragmatica.aether.recover"):
        assert false_words not in run.output


def test_the_dry_run_of_a_removal_finds_no_fault(five):
    deploy(five, cart=5)
    five.variables["aether_slice_instances"] = "100%"
    run = five.run("pragmatica.aether.remove_node", "-e", "aether_remove=n1,n5", "--check")
    assert run.code == 0
    assert "This was a dry run. n1, n5 would be removed." in run.output
    for false_words in ("Needs attention", "instances before, and runs", "Now take"):
        assert false_words not in run.output


def test_dead_members_leave_although_the_inventory_lacks_them(five):
    five.lose("n4", "n5")
    del five.host_variables["n4"], five.host_variables["n5"]
    options = "aether_remove=n4,n5 aether_remove_dead=true aether_yes=true"
    run = five.run("pragmatica.aether.remove_node", "-e", options)
    assert run.code == 0
    assert run.started == []
    assert "Changed: removed n4, n5." in run.output


def test_members_that_were_deleted_too_early_are_removed_as_the_refusal_says(five):
    deleted = {name: five.host_variables.pop(name) for name in ("n4", "n5")}
    removal = ["pragmatica.aether.remove_node", "-e", "aether_remove=n4,n5 aether_yes=true"]
    refused = five.run(*removal, "-e", "aether_remove_dead=true")
    message = " ".join(refused.failures[0].message.split())
    assert "Do not stop it" in message
    assert "Put n4, n5 back into aether_nodes" in message

    five.host_variables.update(deleted)
    run = five.run(*removal)
    assert run.code == 0
    assert "Changed: removed n4, n5" in run.output


@pytest.mark.parametrize("playbook", ["site", "verify"])
def test_a_dry_run_fails_like_the_real_one_beside_a_dead_host(hosts, playbook):
    hosts["n3"].is_reachable = False
    for options in (["--check"], []):
        hosts.lose("n3")
        run = hosts.run(f"pragmatica.aether.{playbook}", *options)
        assert run.code != 0 and "n3" in run.failures[0].message
