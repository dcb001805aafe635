# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The simulated node has topics, and loses their subscriptions, as the April builds do."""

from __future__ import annotations

import pytest
from simnode.testing import SimCluster, with_application
from support.clusters.routed import artifact, routed_cluster
from support.files.slice_jars import slice_jar, topic_lines

TOPICS = {"publishers": "cart=messaging.orders", "subscribers": "mail=messaging.orders"}
NAME = "messaging.orders.topic_name"
MAIL = artifact("mail")


@pytest.fixture(name="cluster")
def three_members():
    with routed_cluster(3, {"cart": 3, "mail": 3}, unloads="mail=n3", **TOPICS) as cluster:
        yield cluster


def events(cluster, node, prefix):
    return [event for event in cluster.get(node, "/api/events") if event["type"].startswith(prefix)]


def test_one_unload_deletes_the_subscription_and_a_start_writes_it(cluster):
    assert cluster.losing("cart", "mail") == []
    cluster.scale("mail", 2)
    assert cluster.losing("cart", "mail") == ["n1", "n2", "n3"]
    cluster.scale("mail", 3)
    assert cluster.subscriptions("n1") == [("orders", MAIL, "on0")]
    assert cluster.losing("cart", "mail") == []


def test_a_start_that_fails_deletes_it(cluster):
    cluster.scale("mail", 1)
    cluster.scale("mail", 2)
    cluster.set("n1", slice_retry="mail")
    cluster.post("n1", "/api/scale", {"artifact": MAIL, "instances": 3})
    cluster.wait(lambda: not cluster.subscriptions("n1"), "the subscription to go")


def test_the_switch_turns_the_fault_off(cluster):
    cluster.set("n3", drops_subscriptions=False)
    cluster.scale("mail", 2)
    assert cluster.losing("cart", "mail") == []


@pytest.mark.parametrize("end", [SimCluster.stop, SimCluster.kill])
def test_a_member_that_ends_deletes_nothing(cluster, end):
    end(cluster, "n3")
    told = events(cluster, "n1", "DEPLOYMENT")
    cluster.wait_for_count("mail", 2)
    assert cluster.losing("cart", "mail") == []
    assert events(cluster, "n1", "DEPLOYMENT") == told


@pytest.mark.parametrize(("node", "losing"), [("n3", []), ("n2", ["n1", "n2", "n3"])])
def test_an_unload_reads_the_name_on_its_own_node(cluster, node, losing):
    cluster.post("n1", "/api/config", {"key": NAME, "value": "unused", "nodeId": node})
    cluster.scale("mail", 2)
    assert cluster.losing("cart", "mail") == losing


def test_an_override_outlasts_a_restart_and_misdirects_a_publisher_for_good(cluster):
    cluster.post("n1", "/api/config", {"key": NAME, "value": "unused", "nodeId": "n3"})
    cluster.scale("mail", 2)
    cluster.stop("n3")
    cluster.wait_for_count("cart", 2)
    cluster.wait_for_quiet()
    cluster.start("n3")
    cluster.wait_for_count("cart", 3)
    assert cluster.get("n3", "/api/config")[NAME] == "unused"
    cluster.request("DELETE", "n1", f"/api/config/node/n3/{NAME}")
    assert cluster.losing("cart", "mail") == ["n3"]


def test_a_node_has_one_overlay_and_only_the_asked_member_tells_of_it(cluster):
    cluster.post("n1", "/api/config", {"key": NAME, "value": "everywhere"})
    cluster.request("DELETE", "n1", f"/api/config/node/n3/{NAME}")
    cluster.wait(lambda: cluster.get("n3", "/api/config")[NAME] == "orders", "the file's name")
    assert cluster.get("n2", "/api/config")[NAME] == "everywhere"
    told = [event["details"] for event in events(cluster, "n1", "CONFIG")]
    assert [(each["action"], each["scope"]) for each in told] == [
        ("set", "cluster"),
        ("remove", "node:n3"),
    ]
    assert events(cluster, "n3", "CONFIG") == []


def test_an_unload_is_told_as_one_more_completed_deployment(cluster):
    cluster.scale("mail", 2)
    for node in cluster.ids:
        told = [
            (event["type"], "durationMs" in event["details"])
            for event in events(cluster, node, "DEPLOYMENT")
            if (event["details"]["artifact"], event["details"]["nodeId"]) == (MAIL, "n3")
        ]
        start = [("DEPLOYMENT_STARTED", False), ("DEPLOYMENT_COMPLETED", True)]
        assert told == start + [("DEPLOYMENT_COMPLETED", False)] * 2


def test_topics_come_from_the_jar(tmp_path):
    def configuration(node):
        return with_application(node) + '[a]\ntopic_name = "one"\n[b]\ntopic_name = "two"\n'

    jar = slice_jar(tmp_path / "mail.jar", MAIL, more=topic_lines(["a"], ["a", "b"]))
    with SimCluster(3) as cluster:
        cluster.start_all(toml=configuration)
        cluster.request("PUT", "n1", "/repository/org/example/mail/1.0.0/m.jar", jar.read_bytes())
        blueprint = f'id = "{artifact("shop")}"\n[[slices]]\nartifact = "{MAIL}"\ninstances = 3\n'
        cluster.post("n1", "/api/blueprint", blueprint)
        cluster.wait(lambda: len(cluster.subscriptions("n1")) == 2, "two subscriptions")
        cluster.wait(lambda: len(events(cluster, "n1", "DEPLOYMENT_COMPLETED")) == 6, "all starts")
        message = cluster.publish("n1", MAIL)
        assert (cluster.received(MAIL, "one"), cluster.received(MAIL, "two")) == ([message], [])
        vertices = cluster.get("n1", "/api/topology")["nodes"]
        assert [(vertex["type"], vertex["label"]) for vertex in vertices[1:]] == [
            ("TOPIC_PUB", "a"),
            ("TOPIC_SUB", "a"),
            ("TOPIC_SUB", "b"),
        ]
