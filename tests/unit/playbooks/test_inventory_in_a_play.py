# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plays of a user's own find their cluster in the inventory, here a simulated one on loopback.

The hosts have an ssh connection that leads nowhere: an operation must not need it.
"""

from __future__ import annotations

import sys

import pytest
from simrc4.testing import Cluster
from support.plays.own_plays import NOWHERE, Play, command, group_of

pytestmark = pytest.mark.processes

CHECK, INFO, NODE = (
    "pragmatica.aether." + name for name in ("aether_quorum_check", "aether_info", "aether_node")
)


@pytest.fixture(scope="module")
def cluster():
    with Cluster() as three:
        three.form()
        yield three


def endpoints(cluster, *nodes):
    return cluster.endpoint_list(list(nodes))


@pytest.mark.every_core
def test_a_task_names_only_what_it_wants(cluster, tmp_path):
    """On ssh hosts with become, with --limit, in check mode, on localhost."""
    play = Play(tmp_path, {"aether_nodes": group_of(cluster, "aether_nodes")})
    gate = {"gate": {CHECK: {"without": ["n2"]}}}
    for arguments, hosts in (
        ((), "aether_nodes"),
        (("--limit", "host-n3"), "aether_nodes"),
        (("--check",), "aether_nodes"),
        ((), "localhost"),
    ):
        answer = play.run(gate, *arguments, hosts=hosts)["gate"]
        assert (
            answer["endpoints"] == endpoints(cluster) and "survives losing n2" in answer["msg"]
        ), answer


@pytest.mark.every_core
def test_the_order_of_precedence(cluster, tmp_path):
    """Task, module_defaults, the task's environment, the controller's environment, inventory."""
    inventory = {"aether_nodes": group_of(cluster, "aether_nodes")}
    inventory["aether_nodes"]["vars"].update(
        words="a word", aether_api_key="{{ words }} from the inventory", aether_api="rc4"
    )
    play = Play(tmp_path, inventory)
    answers = play.run(
        {
            "inventory": {INFO: {}},
            "some": {INFO: {"members": ["n1", "n3"]}},
            "by_environment": {
                INFO: {},
                "environment": {"AETHER_ENDPOINTS": endpoints(cluster, "n1")[0]},
            },
            "by_defaults": {
                INFO: {},
                "module_defaults": {INFO: {"endpoints": endpoints(cluster, "n2")}},
                "environment": {"AETHER_ENDPOINTS": "n9=http://127.0.0.1:9"},
            },
            "by_task": {
                INFO: {"endpoints": endpoints(cluster, "n3")},
                "module_defaults": {INFO: {"endpoints": ["n9=http://127.0.0.1:9"]}},
            },
            "wrong": {CHECK: {}, "environment": {"AETHER_API": "unknown"}},
        }
    )
    used = {
        name: [e.partition("=")[0] for e in answer.get("endpoints", ())]
        for name, answer in answers.items()
    }
    assert used == {
        "inventory": ["n1", "n2", "n3"],
        "some": ["n1", "n3"],
        "by_environment": ["n1"],
        "by_defaults": ["n2"],
        "by_task": ["n3"],
        "wrong": [],
    }
    assert answers["wrong"]["failed"]
    answers = play.run({"controller": {INFO: {}}}, AETHER_ENDPOINTS=endpoints(cluster, "n2")[0])
    assert answers["controller"]["endpoints"] == endpoints(cluster, "n2")


@pytest.mark.every_core
def test_what_the_inventory_lacks_is_one_sentence(tmp_path):
    play = Play(tmp_path, {"others": {"hosts": {"a": NOWHERE}}})
    said = play.run({"info": {INFO: {}}}, hosts="others")["info"]["msg"]
    assert "into the group aether_nodes of the inventory" in said and "[no_hosts]" in said


@pytest.mark.parametrize(
    ("play", "arguments", "sentence"),
    [
        ("status", ("--limit", "w1"), "The group aether_nodes has no host in this play."),
        ("site", ("-e", "aether_group=blue"), "The group blue has no host in this play."),
    ],
)
def test_a_play_that_finds_no_cluster_fails(tmp_path, play, arguments, sentence):
    """Ansible alone would skip everything, and report success."""
    inventory = {"aether_nodes": {"hosts": {"n1": NOWHERE}}, "web": {"hosts": {"w1": NOWHERE}}}
    done = command(tmp_path, inventory, play, *arguments)
    assert done.returncode == 2, done.stdout
    assert done.stdout.count(sentence) == 1, done.stdout


def monitoring(folder, inventory, *arguments):
    """Only the play on localhost runs: no host is touched."""
    here = {
        "hosts": {
            "localhost": {
                "ansible_connection": "local",
                "ansible_python_interpreter": sys.executable,
            }
        }
    }
    return command(
        folder, dict(inventory, here=here), "monitoring", "--limit", "localhost", *arguments
    )


def test_one_command_installs_the_monitoring_of_several_clusters(tmp_path):
    """Each monitoring host watches the cluster that its own aether_group names."""
    clusters = {
        name: {"hosts": {name + "-n1": NOWHERE}, "vars": {"aether_group": name}}
        for name in ("staging", "production")
    }
    watching = {"hosts": {name + "-m1": dict(NOWHERE, aether_group=name) for name in clusters}}
    done = monitoring(tmp_path, dict(clusters, aether_monitoring=watching))
    assert done.returncode == 0, done.stdout


@pytest.mark.every_core
def test_two_clusters_in_one_inventory(tmp_path):
    """Each is asked alone. Taken for one by mistake, they are refused."""
    with Cluster() as one, Cluster() as other:
        one.form()
        peers = {f"{host}-1": host for host in ("n10", "n11", "n12")}
        other.admit(*peers.values())
        nodes = [other.start_node(host, node_id, peers).node for node_id, host in peers.items()]
        other.until(lambda: all(node.is_warm() for node in nodes))
        both = {
            "staging": group_of(one, "staging", "s-"),
            "production": group_of(other, "production", "p-"),
        }
        inventory = dict(both, aether_nodes={"children": {"staging": None, "production": None}})
        play, info = Play(tmp_path, inventory), {"info": {INFO: {}}}
        assert play.run(info, "--limit", "staging")["info"]["endpoints"] == endpoints(one)
        assert play.run(info, "-e", "aether_group=production")["info"]["endpoints"] == endpoints(
            other
        )
        assert "2 clusters (production, staging)" in play.run(info)["info"]["msg"]
        merged = play.run(info, "-e", "aether_group=aether_nodes")["info"]
        assert merged["failure"]["kind"] == "two_clusters" and "aether_group" in merged["msg"]


@pytest.mark.every_core
def test_it_can_ask_from_another_host(cluster, tmp_path):
    """With aether_via, delegate_to and async, also from a host that is unreachable."""
    play = Play(tmp_path, {"aether_nodes": group_of(cluster, "aether_nodes")})
    answers = play.run(
        {
            "via": {CHECK: {}, "vars": {"aether_via": "localhost"}},
            "sent": {
                "pragmatica.aether.aether_threshold": {"metric": "a", "warning": 1, "critical": 2},
                "vars": {"aether_via": "localhost", "aether_use_proxy": True},
                "environment": {"no_proxy": "*"},
                "check_mode": True,
            },
            "far": {CHECK: {}, "vars": {"aether_via": "host-n2"}, "ignore_unreachable": True},
            "later": {
                CHECK: {},
                "vars": {"aether_via": "localhost"},
                "async": 60,
                "poll": 1,
                "delegate_to": "localhost",
                "become": False,
            },
            "unknown": {CHECK: {}, "vars": {"aether_via": "nobody"}},
        }
    )
    assert "3 of 3" in answers["via"]["msg"]
    assert answers["sent"]["msg"] == "Would be changed: a."
    assert "3 of 3" in answers["later"]["msg"] and answers["later"]["ansible_job_id"]
    assert answers["far"]["unreachable"] and not answers["far"].get("failed")
    assert (
        "aether_via names nobody. Name a host of the inventory that is in no other cluster."
        in answers["unknown"]["msg"]
    )


@pytest.fixture(scope="module")
def incomplete(cluster, tmp_path_factory):
    """What one play says about a cluster whose inventory has a node more: (results, output)."""
    staging = group_of(cluster, "staging")
    staging["hosts"]["host-n4"] = dict(NOWHERE, aether_node_id="n4", aether_management_port=1)
    inventory = {"staging": staging, "other": group_of(cluster, "other", "other-")}
    play = Play(tmp_path_factory.mktemp("incomplete"), inventory)
    tasks = {
        "info": {INFO: {}},
        "via": {CHECK: {}, "vars": {"aether_via": "other-n1"}},
        "waiting": {NODE: {"name": "n4", "timeout": 1}},
    }
    return play.run(tasks, hosts="staging"), play.shown


def test_the_command_that_fixes_something_names_the_inventory_and_the_cluster(incomplete):
    command = (
        "    ansible-playbook -i inventory.json -e aether_group=staging pragmatica.aether.add_node"
    )
    assert incomplete[0]["info"]["table"][-1] == command


def test_it_does_not_ask_from_a_host_of_another_cluster(incomplete):
    """From there, the same private addresses may lead to the other cluster."""
    assert "that is in no other cluster" in incomplete[0]["via"]["msg"]


def test_a_wait_shows_progress_while_it_waits(incomplete):
    answers, shown = incomplete
    assert answers["waiting"]["msg"].startswith("After 1 s: ")
    assert "    Waiting for n4 to become ready." in shown
