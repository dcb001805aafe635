# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which nodes may be stopped: those of this cluster. Another one may use the same ids."""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.host import (
    read_hosts,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.plan import (
    plan_checks,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.hosts.old_host import wrong_old_host

HERE = ["n1:10.0.0.1:8090", "n2:10.0.0.2:8090", "n3:10.0.0.3:8090"]
THERE = [peer.replace("10.0.0", "10.9.9") for peer in HERE]
HOSTVARS = {
    "a": {"aether_node_id": "n1", "ansible_host": "10.0.0.1"},
    "b": {"aether_node_id": "n2", "ansible_host": "10.0.0.2"},
    "new": {"aether_node_id": "n3", "ansible_host": "10.0.0.4"},
    "old": {"aether_node_id": "n3", "ansible_host": "10.0.0.3"},
    "staging": {"aether_group": "other_nodes", "ansible_host": "10.9.9.3"},
}
GROUPS = {"aether_nodes": ["a", "b", "new"], "other_nodes": ["staging"]}


def problem(host="old", node_id="n3", peers=HERE, active=True, **more):
    facts = {"node_id": node_id, "peers": peers, "active": active, **more}
    return wrong_old_host(HOSTVARS, GROUPS, "aether_nodes", host, "n3", facts)


@pytest.mark.parametrize(
    "facts",
    [
        {},
        {"node_id": "n3-7", "lacks_adapter": True},
        {"node_id": "", "peers": [], "active": False},
    ],
)
def test_the_old_host_of_the_member_may_be_stopped(facts):
    assert problem(**facts) == ""


@pytest.mark.parametrize(
    ("facts", "why"),
    [
        ({"host": "staging"}, "belongs to another cluster"),
        ({"node_id": "n2"}, "old runs n2, not n3"),
        ({"node_id": "n3-7"}, "old runs n3-7, not n3"),
        ({"peers": THERE}, "belongs to another cluster"),
        ({"peers": THERE, "active": False}, "belongs to another cluster"),
        ({"node_id": "", "peers": []}, "does not tell its node id"),
    ],
)
def test_another_node_must_not_be_stopped(facts, why):
    assert why in problem(**facts)


def hosts(*lists, active=True):
    return [
        {
            "id": "n%d" % n,
            "socket": "10.0.0.%d:8090" % n,
            "seen": {"peers": peers, "active": active},
        }
        for n, peers in enumerate(lists, 1)
    ]


@pytest.mark.parametrize(
    ("known", "strange"),
    [
        (hosts(HERE, HERE, THERE), ["n3"]),
        (hosts(HERE, HERE, HERE), []),
        (hosts(THERE, THERE, THERE), []),  # every host has a new address
        (hosts(HERE, HERE, []), []),
        (hosts(HERE, HERE, ["n3:10.0.0.9:8090", *HERE[:2]]), []),
        (hosts(HERE, HERE, THERE, active=False), []),
    ],
)
def test_a_plan_knows_nodes_of_another_cluster(known, strange):
    assert plan_checks.strangers(read_hosts(known)) == strange
