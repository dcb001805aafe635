# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Where the product would react silently, a configuration is refused (docs/product.md 1)."""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.session import Session
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members import (
    config_check,
)
from support.clusters.fakes import parameters

PEERS = ["n1:198.51.100.1:8090", "n2:198.51.100.2:8090", "n3:198.51.100.3:8090"]
TOML = """
[cluster]
environment = "local"
nodes = 3
[cluster.ports]
management = 8080
cluster = 8090
[node]
heap = "512m"
gc = "zgc"
"""
GOOD = {"node_id": "n1", "peers": PEERS, "heap": "512m", "gc": "zgc", "content": TOML}


def errors(**differs):
    given = parameters(config_check, **{**GOOD, **differs})
    return " ".join(config_check.check(given, Session.with_api(given["api"])))


def test_a_good_configuration_has_no_errors():
    assert errors() == ""


@pytest.mark.parametrize(
    ("differs", "part"),
    [
        ({"node_id": ""}, "would take a random one"),
        ({"peers": ["198.51.100.1:8090", *PEERS]}, "is not id:host:port"),
        ({"peers": PEERS[1:]}, "the node itself (n1) must be in the list"),
        ({"peers": [*PEERS, "n4:198.51.100.4:abc"]}, "is not id:host:port"),
        ({"peers": [*PEERS, "n4:198.51.100.4\nX=:8090"]}, "is not id:host:port"),
        ({"peers": [*PEERS, "n 4:198.51.100.4:8090"]}, "is not id:host:port"),
        ({"peers": [*PEERS, "n1:198.51.100.9:8090"]}, "two nodes have the same id"),
        ({"peers": [*PEERS, "n9:198.51.100.1:8090"]}, "two nodes have the same id or address"),
        ({"management_port": 8090}, "must be 3 or more apart"),
        ({"app_http_port": 8080}, "are both 8080"),
        ({"cluster_port": 65500}, "Gossip uses port 65600"),
        ({"content": '[slice]\nrepositories = ["nexus"]\n'}, "Use builtin, local or remote:URL"),
        ({"content": '[slice]\nrepositories = "nexus"\n'}, "slice.repositories is wrong"),
        ({"heap": "2gb"}, "like 512m or 4g"),
        ({"gc": "parallel"}, "zgc or g1"),
        ({"environment": "prod"}, "Use local, docker or kubernetes"),
        ({"content": "[cluster\n"}, "drop the whole file"),
        ({"content": "[cluster]\nnodes = 4\n"}, "Use 3, 5 or 7"),
        ({"content": "[cluster]\nnodes = true\n"}, "Use 3, 5 or 7"),
        ({"content": "cluster = 3\n"}, "Use a section with keys"),
        ({"content": "[cluster.ports]\nmanagement = 9999\n"}, "the service is started"),
        ({"content": '[cluster]\nenvironment = "moon"\n'}, "cluster.environment is wrong"),
        ({"content": '[node]\nheap = "lots"\n'}, "node.heap is wrong"),
        ({"running_lists": {"n2": ["n1", "n2", "n3", "n7"]}}, "n2 has n7 in its peer list, but"),
    ],
)
def test_each_silent_downgrade_is_refused(differs, part):
    assert part in errors(**differs)


def test_all_errors_come_at_once():
    found = errors(heap="x", gc="y", management_port=8090)
    assert "heap" in found and "gc" in found and "apart" in found


def test_what_the_product_accepts():
    """TCP and UDP may have the same number, and names of any case."""
    spelled = '[node]\ngc = "ZGC"\nheap = "4G"\n[cluster]\nenvironment = "k8s"\n'
    spelled += '[slice]\nrepositories = ["remote:central"]\n'
    assert errors(app_http_port=8190, heap="4G", gc="ZGC", environment="K8S", content=spelled) == ""
    assert errors(app_http_port=8090) == errors(content="") == ""


def test_a_removal_may_shorten_the_list():
    assert errors(running_lists={"n2": ["n1", "n2", "n3", "n7"]}, leaving=["n7"]) == ""


@pytest.mark.parametrize(
    ("peers", "part"),
    [
        (["198.51.100.2:8090", "198.51.100.3:8090"], ""),
        (["n2:198.51.100.2:8090", "198.51.100.3:8090"], "is not host:port"),
        (["198.51.100.2:8090", "198.51.100.2:8090"], "two nodes have the same id or address"),
        (["198.51.100.2:web"], "is not host:port"),
        (["198.51.100.1:8090", "198.51.100.2:8090"], "must not be in the list"),
    ],
)
def test_peers_of_the_runbook_are_host_and_port_without_the_node_itself(peers, part):
    found = errors(api="runbook", peers=peers, socket="198.51.100.1:8090")
    assert part in found and bool(part) == bool(found)
