# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the gate concludes from the visits of some hosts."""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.plugin_utils.hosts.identity_gate import (
    identity_refusal,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.variables import (
    HostVariables,
)

PEERS = [f"n{number}:10.0.0.{number}:8090" for number in (1, 2, 3)]
STAGING = [peer.replace(".0.0.", ".9.9.") for peer in PEERS]


def seen(node_id, peers=PEERS, **facts):
    return {"node_id": node_id, "peers": peers, "active": True, **facts}


def refusal(visits, **addresses):
    addresses = {"n1": "10.0.0.1", "n2": "10.0.0.2", "n3": "10.0.0.3", **addresses}
    hostvars = {host: {"aether_address": address} for host, address in addresses.items()}
    return identity_refusal([HostVariables(hostvars, host) for host in hostvars], visits)


@pytest.mark.parametrize(
    ("visits", "addresses"),
    [
        ({"n1": seen("n1"), "n2": {}, "n3": {"unreachable": True}}, {}),
        ({"n1": seen("n1-4", lacks_adapter=True)}, {}),
        ({"n1": seen("by-hand", foreign=["/etc/aether/aether.toml"])}, {}),
        ({"n1": seen("n1")}, {"n2": "10.0.0.9"}),
        ({"n1": seen("n1")}, {"n1": "a.example", "n2": "b.example", "n3": "c.example"}),
        ({"n1": seen("n1"), "n2": seen("n2")}, {"n2": "10.0.0.8", "n3": "10.0.0.9"}),
        ({"n2": seen("n2", STAGING, active=False)}, {"n2": "10.9.9.2"}),
    ],
)
def test_new_and_moved_hosts_pass(visits, addresses):
    assert refusal(visits, **addresses) == ""


def test_the_peer_list_of_one_host_shows_that_two_others_are_swapped():
    message = refusal({"n1": seen("n1")}, n2="10.0.0.3", n3="10.0.0.2")
    assert "n2 and n3 are swapped" in message
    assert message.endswith("[id_changed]")


def test_nothing_is_claimed_about_a_host_that_was_not_visited():
    message = refusal({"n2": seen("n3", active=False)})
    assert "The inventory gives that id to n3" in message
    assert "Clean" not in message


def test_a_node_of_another_cluster_with_the_same_id_is_refused():
    assert refusal({"n2": seen("n2", STAGING)}, n2="10.9.9.2").endswith("[other_node]")
    assert refusal({"n1": seen("n1"), "n2": seen("n2", STAGING)}).endswith("[other_node]")
