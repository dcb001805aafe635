# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""``status`` of nodes that were started by hand, with a peer list that lacks their ids."""

from __future__ import annotations

import time

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import info
from simnode import testing
from simnode.settings import Settings
from simnode.testing import SimCluster
from support.clusters.fakes import host, run

BY_HAND = ["/etc/systemd/system/aether.service"]


@pytest.mark.parametrize("has_ssh", [True, False])
@pytest.mark.parametrize("own_id", ["{}", "node-2xKq{}"])
def test_peers_without_ids_are_the_only_finding(monkeypatch, own_id, has_ssh):
    def without_ids(node_id, peers, **others):
        invented = {f"node-{address}-{port}": (address, port) for address, port in peers.values()}
        own = own_id.format(node_id)
        return Settings(node_id=own, peers={**invented, own: peers[node_id]}, **others)

    monkeypatch.setattr(testing, "Settings", without_ids)
    with SimCluster(3) as cluster:
        for node in cluster.ids:
            cluster.start(node)
        time.sleep(1)
        hosts = [{**host(cluster, node, foreign=BY_HAND), "wanted": {}} for node in cluster.ids]
        (finding,) = run(info, cluster, compare=True, hosts=hosts if has_ssh else [])["attention"]
    assert finding["sentence"].startswith("n1, n2, n3: --peers has entries HOST:PORT")
    assert finding["play"] == ""


@pytest.mark.parametrize(("listed", "is_named"), [("web1", True), ("n1", False)])
def test_an_id_that_the_command_line_does_not_list(listed, is_named):
    with SimCluster(3) as cluster:
        cluster.start_all()
        command = ["java", f"--peers={listed}:127.0.0.1:8090"]
        status = run(info, cluster, hosts=[host(cluster, "n1", foreign=BY_HAND, command=command)])
    assert ("an id that its --peers lacks" in str(status["attention"])) == is_named
