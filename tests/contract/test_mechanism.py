# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""How nodes get in sync, or not: experiments with real nodes, repeated with simulated ones (docs/product.md 2).

The recordings in rc1/mechanism are texts, one line for each step and its result, and one for the view of each member:
``n1: rdy=True cp=4 leader=n1 life=n1 n2 n3 n4 size=5 core=n1,n2,n3,n4,n5 bp=1``.
"""

from __future__ import annotations

import re
import time
from typing import Dict, List, Sequence

import pytest
from recordings import RECORDINGS
from replay import SAME, counts
from simnode.testing import SimCluster

BLUEPRINT = 'id = "org.example:shop:1.0.0"\n\n[[slices]]\nartifact = "org.example:echo:1.0.0"\ninstances = 2\n'
VIEW = re.compile(r"^ *[\d.]+ +(\S+): rdy=True cp=(\d+) leader=(\S+) life=(.*) size=(\d+) core=(\S+) bp=(\d)$")
START = re.compile(r"^ *[\d.]+ (join|join2|restart-quiet|restart-writes) (\S+) ready after [\d.]+ (SYNCED|NOT)$", re.M)
LOST = re.compile(r"survivor (\S+) returning (\S+) noticed after ([\d.]+) \(503, 0\) blueprints after return (\[.*\])$", re.M)
# docs/product.md 2: each member is touched once.
ORDERS = {
    "3 -> 5": "restart n1, start n4, restart n2, restart n3, start n5",
    "5 -> 7": "restart n1, restart n2, restart n3, restart n4, restart n5, start n6, start n7",
    "7 -> 5": "restart n1, restart n2, stop n6, restart n3, restart n4, restart n5, stop n7",
    "5 -> 3": "restart n1, stop n4, restart n2, restart n3, stop n5",
}


def text(name: str) -> str:
    counts["rc1", "mechanism, %s" % name][SAME] = 1
    return (RECORDINGS / "rc1" / "mechanism" / (name + ".txt")).read_text()


def names(size: int, prefix: str = "n") -> List[str]:
    return ["%s%d" % (prefix, number) for number in range(1, size + 1)]


class Lab(SimCluster):
    """Members of which the first ``formed`` run and have a blueprint; the others are known by name."""

    def __init__(self, members: Sequence[str], factor: float, formed: int = 3, **options):
        super().__init__(0, time_factor=factor, **options)
        for node in members:
            self.add_member(node)
        self.start_all(members[:formed])
        assert self.request("POST", members[0], "/api/blueprint", BLUEPRINT)[0] == 200
        self.wait(lambda: [i["state"] for i in self.get(members[0], "/api/slices")["slices"][0]["instances"]] == ["ACTIVE"] * 2, "the slices")
        self.wait_for_quiet()

    def start_until_ready(self, node: str, peers: Sequence[str], **options) -> None:
        """Restart the node if it runs, with this peer list."""
        if node in self.nodes:
            self.stop(node)
        self.start(node, peers, **options)
        self.wait(lambda: self.get(node, "/api/health")["ready"] is True, "%s to be ready" % node)

    def in_sync(self, node: str) -> bool:
        return self.blueprints(node) == 1 and self.get(node, "/api/status")["leader"] != "none"

    def blueprints(self, node: str) -> int:
        return len(self.get(node, "/api/blueprints").get("blueprints", []))

    def view(self, node: str) -> tuple:
        """As VIEW finds it in a recording."""
        duty = sorted(e["nodeId"] for e in self.get(node, "/api/nodes/lifecycle"))
        topology = self.get(node, "/api/cluster/topology")
        connected = self.get(node, "/api/health")["connectedPeers"]
        return node, str(connected), self.get(node, "/api/status")["leader"], " ".join(duty), str(topology["clusterSize"]), ",".join(topology["coreNodes"]), str(self.blueprints(node))


def recorded_views(lines: Sequence[str], after: str) -> Dict[str, tuple]:
    """The views in the lines right after the one that contains ``after``."""
    start = next(number for number, line in enumerate(lines) if after in line) + 1
    found: Dict[str, tuple] = {}
    for line in lines[start:]:
        view = VIEW.match(line)
        if not view:
            break
        found[view.group(1)] = view.groups()
    return found


def test_members_change_in_the_order_that_keeps_all_in_sync():
    lines = text("grow-and-shrink-3-5-7-5-3").splitlines()
    assert "RESULT starts without state []" in lines[-1]
    with Lab(names(7), 0.02) as lab:
        for change, order in ORDERS.items():
            wanted = names(int(change[-1]))
            for step in order.split(", "):
                action, node = step.split()
                if action == "stop":
                    lab.stop(node)
                else:
                    lab.start_until_ready(node, wanted)
                    assert lab.in_sync(node), "%s, %s: out of sync" % (change, step)
                lab.wait_for_quiet()
            for node, view in recorded_views(lines, "PLAN " + change).items():
                # The recorder did not wait for the newest member to write that it is on duty.
                expected = view[:3] + (" ".join(wanted),) + view[4:]
                assert lab.view(node) == expected


@pytest.mark.parametrize("interval", [300, 5000])
def test_starts_end_as_recorded(interval):
    """The leader's peer list lacks the new nodes; with ids like node1 a member that restarts beside them takes a good state."""
    recording = text("starts-interval-%d" % interval)
    members = names(5, "node")
    with Lab(members, 0.2 if interval == 300 else 0.02, sync_interval=interval / 1000) as lab:
        for kind, node, result in START.findall(recording):
            lab.set("node1", write_every=interval / 5000 if kind == "restart-writes" else 0.0)
            lab.start_until_ready(node, members)
            assert lab.in_sync(node) == (result == "SYNCED"), (kind, node, lab.logs[node])
            if kind == "restart-writes":
                lab.set("node1", write_every=0.0)
            lab.wait_for_quiet()
        for node, view in recorded_views(recording.splitlines(), START.findall(recording)[-1][1] + " ready after 4.3 NOT" if interval == 5000 else "ready after 5.2 NOT").items():
            assert lab.view(node) == view


def test_the_leader_first_at_the_default_interval():
    recording = text("grow-leader-first-interval-5000")
    members = names(5)
    with Lab(members, 0.02, sync_interval=5.0) as lab:
        for node, result in re.findall(r"(\S+) attempt 1 ready [\d.]+ (\S+)$", recording, re.M):
            lab.start_until_ready(node, members)
            assert lab.in_sync(node) == (result == "SYNCED")
            lab.wait_for_quiet()
        for node, view in recorded_views(recording.splitlines(), "n3 attempt 1 ready").items():
            assert lab.view(node) == view


def test_a_member_takes_the_emptiness_of_new_nodes():
    """The order that looks natural, new nodes first: with ids like n1 each old member loses its state when it restarts."""
    members = names(5)
    with Lab(members, 0.05) as lab:
        for node in ("n4", "n5", "n2", "n3"):
            lab.start_until_ready(node, members)
            assert not lab.in_sync(node)
            lab.wait_for_quiet()
        assert lab.in_sync("n1")


@pytest.mark.parametrize("survivor, returning, leader_dies", [(300, 1, True), (300, 20, True), (2000, 20, False), (20, 20, False)])
def test_who_asks_first_after_a_lost_majority_decides(survivor, returning, leader_dies):
    found = [(float(seconds), kept) for s, r, seconds, kept in LOST.findall(text("lost-majority-and-state")) if (s, r) == (str(survivor), str(returning))]
    noticed = [seconds for seconds, _ in found if (seconds > 60) == leader_dies]
    kept = {"[1, 1, 1]": 1, "[0, 0, 0]": 0}[found[0][1]]
    with Lab(names(3), 0.2, sync_interval=survivor / 1000) as lab:
        one, dead = ("n3", ("n1", "n2")) if leader_dies else ("n1", ("n2", "n3"))
        start = time.monotonic()
        for node in dead:
            lab.kill(node)
        lab.wait(lambda: lab.request("GET", one, "/health/ready")[0] == 503, "the loss to be noticed")
        assert min(noticed) * 0.8 < (time.monotonic() - start) / lab.time_factor < max(noticed) * 1.2
        assert lab.blueprints(one) == 0 and lab.get(one, "/api/nodes/lifecycle") == []
        for node in dead:
            lab.start_until_ready(node, names(3), sync_interval=returning / 1000)
        lab.wait(lambda: [lab.blueprints(node) for node in names(3)] == [kept] * 3, "the state to be kept or lost")


def test_every_recording_of_the_mechanism_is_repeated():
    repeated = {"grow-and-shrink-3-5-7-5-3", "starts-interval-300", "starts-interval-5000", "grow-leader-first-interval-5000", "lost-majority-and-state"}
    assert {path.stem for path in (RECORDINGS / "rc1" / "mechanism").iterdir()} == repeated
