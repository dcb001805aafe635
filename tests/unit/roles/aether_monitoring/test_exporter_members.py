# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The exporter follows a change of members: a planned one is quiet, and a loss is not."""

from __future__ import annotations

import json
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest
from simnode.testing import SimCluster
from support.hosts.scraping import asking, scrape

pytestmark = pytest.mark.lengthy

FIVE = ["n1", "n2", "n3", "n4", "n5"]


class Keeper(BaseHTTPRequestHandler):
    """All members have one host here, so one keeper answers for each."""

    def do_GET(self):
        text = json.dumps({"cluster": "shop", **self.server.report}).encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text)

    def log_message(self, *_unused):
        pass


class Watched:
    """A simulated cluster, its keepers and its exporter."""

    def __init__(self, exporter, cluster, keepers):
        self.exporter = exporter
        self.cluster = cluster
        self.keepers = keepers
        self.running = []
        self.watcher = None

    def form(self, members, has_keepers=True):
        self.cluster.start_all(members)
        self.running = list(members)
        self.keepers.report = {}
        if has_keepers:
            self.keepers_know(members)
        self.run_monitoring(members)

    def run_monitoring(self, inventory):
        endpoints = self.cluster.endpoint_list(inventory)
        self.watcher = asking(self.exporter, endpoints, keeper_port=self.keepers.server_port)
        return self.poll()

    def keepers_know(self, members, **more):
        self.keepers.report = {"endpoints": self.cluster.endpoint_list(members), **more}

    def poll(self):
        return scrape(self.exporter, self.watcher)

    def down(self):
        """The members for which AetherMemberDown would be pending."""
        return [node for node, up in self.poll().of_nodes("aether_member_up").items() if not up]

    def stop(self, node):
        self.cluster.stop(node)
        self.running.remove(node)
        self.cluster.wait(self._all_see_each_other, f"the others to drop {node}")

    def start(self, node, peers):
        self.cluster.wait_for_quiet()
        self.cluster.start(node, peers)
        self.running.append(node)
        self.cluster.wait(self._all_see_each_other, f"{node} to join")
        self.cluster.wait(lambda: self.cluster.sees_all(node, [node]), f"{node} to go on duty")
        self.cluster.wait_for_quiet()

    def _all_see_each_other(self):
        return all(self.cluster.connected(node) == len(self.running) - 1 for node in self.running)

    def join(self, node, peers):
        self.start(node, peers)
        self.assert_quiet()

    def restart(self, node, peers):
        self.stop(node)
        assert self.down() in ([node], [])
        assert self.poll()("aether_cluster_quorum") == 1
        self.join(node, peers)

    def leave(self, node):
        self.stop(node)
        self.assert_quiet()

    def assert_quiet(self):
        """No critical alert is pending, once an election is over."""

        def has_leader():
            return self.poll()("aether_cluster_leaderless_since_timestamp_seconds") is None

        self.cluster.wait(has_leader, "the exporter to see a leader", seconds=20)
        numbers = self.poll()
        assert set(numbers.of_nodes("aether_member_up").values()) == {1}
        assert numbers("aether_cluster_quorum") == 1
        assert not {code for code, _node in numbers.findings()} & {"foreign", "wrong_id"}
        return numbers


@pytest.fixture
def watched(exporter):
    with SimCluster(5) as cluster, ThreadingHTTPServer(("127.0.0.1", 0), Keeper) as keepers:
        threading.Thread(target=keepers.serve_forever, args=(0.01,), daemon=True).start()
        yield Watched(exporter, cluster, keepers)
        keepers.shutdown()


def unasked(numbers):
    return [node for node, is_so in numbers.of_nodes("aether_member_unasked").items() if is_so]


def test_growth_in_which_a_new_node_leads_and_is_lost_later(watched):
    watched.form(["n2", "n3", "n4"], has_keepers=False)
    watched.restart("n2", FIVE)
    watched.join("n1", FIVE)
    watched.restart("n3", FIVE)
    watched.restart("n4", FIVE)  # every list names n5, which has not started
    watched.join("n5", FIVE)
    numbers = watched.poll()
    assert numbers("aether_member_leads", node="n1") == 1
    assert numbers("aether_cluster_members") == 5
    assert numbers("aether_cluster_can_lose_members") == 2
    assert unasked(numbers) == ["n1", "n5"]
    assert numbers("aether_member_healthy", node="n1") is None
    watched.stop("n5")
    assert watched.down() == ["n5"]
    watched.run_monitoring(["n2", "n3", "n4"])  # as after a restart of the exporter
    assert watched.down() == ["n5"]


@pytest.mark.parametrize("inventory", [FIVE[:3], pytest.param(FIVE, marks=pytest.mark.slow)])
def test_growth_that_begins_with_a_short_peer_list(watched, inventory):
    watched.form(FIVE[:3])
    watched.run_monitoring(inventory)
    watched.join("n4", FIVE[1:])
    watched.stop("n1")
    assert watched.down() == ["n1"], "the short list has not removed it"
    watched.join("n1", FIVE)
    watched.restart("n2", FIVE)
    watched.join("n5", FIVE)
    watched.restart("n3", FIVE)
    watched.restart("n4", FIVE)
    watched.keepers_know(FIVE)
    watched.poll()
    numbers = watched.assert_quiet()
    assert unasked(numbers) == []
    assert list(numbers.of_nodes("aether_heap_usage_ratio")) == FIVE
    assert numbers("aether_cluster_complete") == 1


def test_new_node_that_is_rolled_back_is_no_lost_member(watched):
    watched.form(FIVE[:3])
    watched.keepers_know(FIVE[:3], locked=True)
    watched.restart("n1", FIVE)
    watched.join("n4", FIVE)
    watched.restart("n2", FIVE)
    watched.join("n5", FIVE)
    watched.leave("n5")
    watched.keepers_know(FIVE[:3])  # the playbook has failed
    watched.assert_quiet()
    watched.stop("n4")
    assert watched.down() == ["n4"]


def test_removal_of_the_leader_and_an_inventory_that_still_has_it(watched):
    staying = FIVE[2:]
    watched.form(FIVE, has_keepers=False)
    watched.restart("n3", staying)
    watched.leave("n1")
    watched.restart("n4", staying)
    watched.restart("n5", staying)
    watched.leave("n2")
    for numbers in (watched.poll(), watched.run_monitoring(FIVE)):
        assert numbers.of_nodes("aether_member_up") == dict.fromkeys(staying, 1)
        assert numbers("aether_cluster_complete") == 1
    watched.stop("n4")
    assert watched.down() == ["n4"]


@pytest.mark.parametrize("succeeds", [True, False])
def test_member_that_stops_before_any_list_has_changed(watched, succeeds):
    watched.form(FIVE)
    watched.stop("n4")  # lost before the playbook began
    watched.keepers_know(FIVE, locked=True, leaving=["n4", "n5"])
    watched.poll()
    watched.stop("n5")
    assert watched.down() == ["n4"]
    watched.keepers.report = {}  # they restart
    assert watched.down() == ["n4"]
    watched.keepers_know(FIVE[:3] if succeeds else FIVE)
    assert watched.down() == (["n4"] if succeeds else ["n4", "n5"])
    assert watched.poll()("aether_cluster_can_lose_members") == 0


@pytest.mark.parametrize("has_keepers", [True, False])
def test_member_that_returns_at_another_address(watched, has_keepers):
    three = FIVE[:3]
    watched.form(three, has_keepers)
    watched.stop("n3")
    assert watched.down() == ["n3"]
    cluster_port, _old_port = watched.cluster.ports["n3"]
    watched.cluster.ports["n3"] = cluster_port, watched.cluster.ports["n5"][1]
    watched.join("n3", three)
    watched.restart("n2", three)
    if has_keepers:
        watched.keepers_know(three)
        watched.poll()
    assert unasked(watched.assert_quiet()) == ([] if has_keepers else ["n3"])
    watched.stop("n3")
    assert [watched.down() for _poll in range(3)] == [["n3"]] * 3


def test_keepers_tell_the_lock_and_the_cpu_quota(watched):
    three = FIVE[:3]
    watched.form(three)
    watched.cluster.set("n2", cpu=0.6)  # of two cores
    watched.keepers_know(three, locked=True, cpu_limit=1.2)
    watched.restart("n3", three)
    time.sleep(2)
    numbers = watched.poll()
    assert numbers("aether_cpu_usage_ratio", node="n2") == pytest.approx(1, abs=0.02)
    assert numbers("aether_cluster_locked") == 1
    watched.keepers_know(three)
    watched.poll()
    watched.restart("n2", three)
    assert watched.poll().of_nodes("aether_member_restarts_total") == {"n1": 0, "n2": 1, "n3": 0}


def test_member_that_runs_with_a_wrong_list_removes_nobody(watched):
    watched.form(FIVE[:3])
    for node in FIVE[:3]:
        watched.cluster.kill(node)
    watched.cluster.start("n3", ["n3", "n4", "n5"])
    watched.cluster.wait(lambda: watched.down() == ["n1", "n2"], "n3 to answer", seconds=20)
    assert watched.poll()("aether_cluster_quorum") == 0


@pytest.mark.parametrize(
    "told", ["n3=https://127.0.0.1:1", "n9=http://127.0.0.1:1", "http://127.0.0.1:1", "n3=what"]
)
def test_address_that_must_not_get_the_key(exporter, told):
    configured = exporter.addresses.parse_endpoints(["n1=http://127.0.0.1:2"])
    addresses = exporter.addresses.Addresses(configured)
    addresses.follow([], [told], listed=["n1", "n3"])
    assert addresses.endpoints == configured


def test_configured_address_is_tried_again_if_the_keepers_are_out_of_date(exporter):
    configured = "n1=http://127.0.0.1:2"
    told = "n1=http://127.0.0.1:1"
    addresses = exporter.addresses.Addresses(exporter.addresses.parse_endpoints([configured]))
    tried = []
    for _poll in range(3):
        addresses.follow([], [told], listed=["n1"])
        tried += map(str, addresses.endpoints)
    assert tried == [told, configured, told]


def test_one_keeper_alone_names_no_address(exporter):
    answers = [["n1=a", "n4=forged"], ["n1=a"], ["n1=a"]]
    assert exporter.roster.named_by_most(answers) == {"n1=a"}
