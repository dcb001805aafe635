# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Each of five members, after add_node and scaling up."""

from __future__ import annotations

MEMBERS = ["n1", "n2", "n3", "n4", "n5"]
testinfra_hosts = ["ansible://aether_nodes", "ansible://spare"]


def test_it_runs_with_the_new_peer_list(member):
    assert sorted(member.ask("/api/cluster/topology")["coreNodes"]) == MEMBERS


def test_no_drain_and_no_lock_is_left(member):
    states = {entry["nodeId"]: entry["state"] for entry in member.ask("/api/nodes/lifecycle")}
    assert {states[name] for name in MEMBERS} == {"ON_DUTY"}
    assert not member.host.file("/run/aether.lock").exists


def test_the_slices_have_their_instances(member):
    assert member.slices() == {
        "org.example:cart:1.0.0": ["ACTIVE"] * 5,
        "org.example:checkout:1.0.0": ["ACTIVE"] * 4,
    }


def test_every_route_answers(member):
    assert [member.status_of("/cart"), member.status_of("/checkout")] == [200, 200]
