# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The scaling runbook's commands on nodes with its API, and what the collection sees there."""

from __future__ import annotations

import subprocess
import sys
from collections import Counter
from pathlib import Path

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members import (
    quorum_check,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import info
from simnode.testing import SimCluster
from support.clusters.fakes import run

NODE = Path(__file__).resolve().parents[2] / "sandbox" / "node"
SLICE = "org.example:my-slice:1.0.0"


@pytest.fixture
def three():
    with SimCluster(3, api="runbook") as cluster:
        cluster.start_all()
        yield cluster


def cli(cluster, node, command, **more):
    """What aether-cli prints."""
    host = cluster.endpoints[node][len("http://") :]
    done = subprocess.run(
        [
            sys.executable,
            str(NODE / "aether-cli"),
            "--host",
            host,
            *(["-c", command] if command else []),
        ],
        capture_output=True,
        text=True,
        timeout=30,
        **more,
    )
    assert done.returncode == 0, done.stderr
    return done.stdout


def names(cluster, node):
    return [n["id"] for n in cluster.get(node, "/cluster/status")["nodes"]]


def placed(cluster, node="n1"):
    return Counter(s["nodeId"] for s in cluster.get(node, "/slices") if s["state"] == "ACTIVE")


def with_instances(cluster, count, artifact=SLICE):
    cli(cluster, "n1", "blueprint update %s --instances=%d" % (artifact, count))
    cluster.wait(
        lambda: (
            len(
                [
                    s
                    for s in cluster.get("n1", "/slices")
                    if s["artifact"] == artifact and s["state"] == "ACTIVE"
                ]
            )
            == count
        ),
        "%d instances" % count,
    )


def test_adding_a_node(three):
    with_instances(three, 3)
    three.add_member("n4")
    three.start("n4")  # its list names the three others; theirs do not name it
    three.wait(lambda: "n4" in names(three, "n1"), "n4 in the node list")
    status, health = three.request("GET", "n1", "/health")
    assert status == 200 and health == {
        "status": "healthy",
        "quorum": True,
        "nodeCount": 4,
        "sliceCount": 1,
    }
    three.wait(lambda: three.get("n4", "/health")["quorum"], "n4 to have a quorum")
    assert (
        names(three, "n4") == ["n1", "n2", "n3", "n4"]
        and three.nodes["n4"].settings.size == 4
        and three.nodes["n1"].settings.size == 3
    )
    three.wait(lambda: placed(three, "n4") == {"n1": 1, "n2": 1, "n3": 1}, "n4 to know the slices")


def test_removing_a_node(three):
    three.add_member("n4")
    three.start("n4")
    three.wait(lambda: three.get("n4", "/health")["quorum"], "n4 to have a quorum")
    with_instances(three, 3)
    leaves = max(placed(three))
    assert three.request("POST", leaves, "/admin/drain") == (200, {"status": "draining"})
    three.wait(
        lambda: leaves not in placed(three) and len(placed(three)) == 3, "its slice to be elsewhere"
    )
    assert three.request("POST", leaves, "/admin/drain")[0] == 200, "once more changes nothing"
    assert three.stop(leaves) == 143
    rest = [n for n in three.ids if n != leaves]
    three.wait(lambda: names(three, rest[0]) == rest, "it to be gone from the node list")
    assert (
        three.get(rest[0], "/health")["quorum"] is True
        and three.get(rest[0], "/health")["nodeCount"] == 3
    )


def test_scaling_slices(three):
    assert (
        cli(three, "n1", "blueprint update %s --instances=3" % SLICE)
        == SLICE + " is to have 3 instances\n"
    )
    three.wait(lambda: cli(three, "n2", "slices list").count("ACTIVE") == 3, "3 instances")
    assert sorted(line.split() for line in cli(three, "n3", "slices list").splitlines()) == [
        [SLICE, n, "ACTIVE"] for n in ("n1", "n2", "n3")
    ]
    # At its prompt it takes the commands line by line.
    assert "is to have 2 instances" in cli(
        three, "n1", None, input="blueprint update %s --instances=2\n\n" % SLICE
    )
    three.wait(
        lambda: [s["artifact"] for s in three.get("n1", "/slices")] == [SLICE] * 2,
        "instances to decrease",
    )
    with_instances(three, 2, SLICE.replace("1.0.0", "1.1.0"))
    three.wait(
        lambda: (
            {s["artifact"] for s in three.get("n1", "/slices")} == {SLICE.replace("1.0.0", "1.1.0")}
        ),
        "the old version to go",
    )


@pytest.mark.parametrize("shape", ["id", "nodeId", "strings"])
def test_the_collection_finds_it_complete_however_nodes_are_listed(three, shape):
    for node in three.ids:
        three.set(node, node_list=shape)
    result = run(quorum_check, three, require="complete", timeout=5)
    assert result["api"] == "runbook" and result["quorum"]["have"] == 3


def test_the_collection_sees_losses_and_slices(three):
    with_instances(three, 2)
    assert {node for node, slices in run(info, three)["slices"].items() if slices} == set(
        placed(three)
    )
    three.kill("n3")
    three.wait(lambda: "n3" not in names(three, "n1"), "n3 to be gone")
    with pytest.raises(AetherError) as caught:
        run(quorum_check, three, require="complete")
    assert "down" in caught.value.data["codes"]
