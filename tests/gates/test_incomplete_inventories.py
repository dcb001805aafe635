# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The playbooks with an inventory that lacks members, and the dry run of a removal."""

from __future__ import annotations

from contextlib import closing

import pytest
from support.clusters.routed import blueprint

pytestmark = pytest.mark.slow


@pytest.fixture
def five(tmp_path):
    from local_hosts import LocalHosts

    with closing(LocalHosts(tmp_path, size=5)) as local_hosts:
        local_hosts.form()
        yield local_hosts


def test_status_blames_an_older_inventory(five):
    del five.host_variables["n1"], five.host_variables["n5"]
    run = five.run("pragmatica.aether.status")
    assert run.code == 0
    assert "The inventory lacks n1, n5, and may be outdated" in run.output
    for false_words in ("MAJORITY", "another cluster", "pragmatica.aether.recover"):
        assert false_words not in run.output


def test_the_dry_run_of_a_removal_finds_no_fault(five):
    five.cluster.post("n1", "/api/blueprint", blueprint("shop", cart=5))
    five.cluster.wait(
        lambda: str(five.cluster.get("n1", "/api/slices")).count("ACTIVE") >= 5, "cart"
    )
    five.variables["aether_slice_instances"] = "100%"
    run = five.run("pragmatica.aether.remove_node", "-e", "aether_remove=n1,n5", "--check")
    assert run.code == 0
    assert "This was a dry run. n1, n5 would be removed." in run.output
    for false_words in ("Needs attention", "instances before, and runs", "Now take"):
        assert false_words not in run.output


def test_dead_members_leave_although_the_inventory_lacks_them(hosts):
    """The leader has the peer list of an interrupted growth."""
    unit = "/etc/systemd/system/aether.service"
    for name in ("n4", "n5"):
        hosts.cluster.add_member(name)
    more = "".join(f"{name}:127.0.0.1:{hosts.cluster.ports[name][0]}," for name in ("n4", "n5"))
    hosts["n1"].stop()
    hosts["n1"].write(unit, hosts["n1"].read(unit).replace("--peers=", f"--peers={more}"))
    hosts["n1"].start()
    hosts.cluster.wait_for_quiet()
    options = "aether_remove=n4,n5 aether_remove_dead=true aether_yes=true"
    run = hosts.run("pragmatica.aether.remove_node", "-e", options)
    assert run.code == 0
    assert run.started == ["n1"]
    assert "Changed: removed n4, n5; restarted n1." in run.output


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
