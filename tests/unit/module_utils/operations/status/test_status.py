# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What status, the exporter and the other views say of a simulated cluster."""

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.release import WAY_FROM_APRIL
from ansible_collections.pragmatica.aether.plugins.module_utils.operations import session
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members import (
    quorum_check,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import (
    capacity_info,
    info,
    support_bundle,
)
from simrc4.testing import Cluster
from simrc4.world import SECRET
from support.clusters.fakes import run
from support.hosts.scraping import answering_server, scrape, watch
from support.hosts.watching import load

ON_HOST = {"jar_releases": {"current": {"name": "1.0.0-rc4", "generation": "rc4"}}}
HOSTS = [{"id": node, "seen": ON_HOST} for node in ("n1", "n2", "n3")]


@pytest.fixture
def cluster(monkeypatch):
    monkeypatch.setattr(session, "SECOND_LOOK", 0.05)
    with Cluster(time_factor=0.01) as simulated:
        yield simulated


def task(operation, cluster, **given):
    """The nodes demand a key, and only the secret is given."""
    ids = [host["id"] for host in HOSTS]
    return run(operation, cluster, ids=ids, cluster_secret=SECRET, read_timeout=3.0, **given)


def advised(cluster, hosts=HOSTS):
    found = task(info, cluster, hosts=hosts)["attention"]
    return [(entry["sentence"][:20], entry["play"]) for entry in found]


def test_a_cluster_that_is_well(cluster):
    cluster.form(3, 7)
    status = task(info, cluster)
    assert (status["release"], status["attention"]) == ("1.0.0-rc4", [])
    assert status["node_ids"]["n2"] == status["table"][2].split()[1] == "n2-7"
    assert "at most 9" in task(capacity_info, cluster, window=0.1)["advice"]["formula"]
    bundle = task(support_bundle, cluster)
    unread = [trouble.split()[0] for trouble in bundle["troubles"]]
    assert (unread, bundle["steps"]) == (["deployments"], [])  # they are not simulated
    assert "complete" in task(quorum_check, cluster, require="complete")["msg"]


def test_a_rebooted_host_and_then_a_halt(cluster, tmp_path):
    cluster.form(3)
    exporter = load(tmp_path)
    watcher = watch(exporter, cluster, cluster_secret=SECRET)
    cluster.kill("n3")
    cluster.until(lambda: "Dead" in str(cluster.get("n1", "/cluster/membership")))
    assert advised(cluster) == [("The host of n3 is up", "site")]
    assert advised(cluster, []) == [("n3 does not answer. ", "site")]
    numbers = scrape(exporter, watcher)
    assert numbers.of_nodes("aether_member_ended") == {"n1": 0, "n2": 0, "n3": 1}
    assert numbers("aether_cluster_halted") == 0
    cluster.kill("n2")
    cluster.until(lambda: not cluster.running)
    assert advised(cluster) == [("The cluster has halt", "site")]
    assert [scrape(exporter, watcher)("aether_cluster_halted") for _ in range(2)] == [1, 1]


def test_a_cluster_that_waits_to_form(cluster):
    for node in ("n1", "n2"):
        cluster.start_node(node, node + "-1", {"n1-1": "n1", "n2-1": "n2", "n3-1": "n3"})
    cluster.advance(10)
    assert advised(cluster, []) == [
        ("The cluster waits to", "site"),
        ("n3 does not answer. ", "site"),
    ]


def test_running_nodes_of_april_are_refused_with_the_way(cluster):
    with answering_server({"status": "UP", "nodeId": "n1"}, "/health/live") as node:
        endpoints = [f"n1=http://127.0.0.1:{node.server_port}"]
        with pytest.raises(AetherError, match="n1 runs Aether 1.0.0-alpha or the April") as refusal:
            task(info, cluster, endpoints=endpoints)
    assert WAY_FROM_APRIL in refusal.value.message


def test_stopped_nodes_of_april_get_the_way_and_no_playbook(cluster):
    seen = {"jar_releases": {"current": {"name": "the April candidate", "generation": "alpha"}}}
    status = task(info, cluster, hosts=[{**host, "seen": seen} for host in HOSTS])
    text = " ".join(" ".join(status["table"]).split())
    assert "n1, n2, n3: each is installed with Aether the April candidate" in text
    assert WAY_FROM_APRIL in text
    assert {entry["play"] for entry in status["attention"]} == {""}
    assert status["actions"] == []
