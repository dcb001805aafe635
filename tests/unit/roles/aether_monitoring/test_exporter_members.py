# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The exporter follows a change of members: a planned one is quiet, and a loss is not."""

from __future__ import annotations

import time

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.model import Processes, View
from support.hosts.scraping import KEY, answering_server, asking, scrape
from support.hosts.watching_shop import Shop

pytestmark = pytest.mark.lengthy

FIVE = ["n1", "n2", "n3", "n4", "n5"]
THREE = FIVE[:3]


class Watched:
    """A simulated cluster, its keepers and its exporter."""

    def __init__(self, exporter, cluster, keepers):
        self.exporter = exporter
        self.cluster = cluster
        self.keepers = keepers
        self.starts = 1
        self.watcher = None

    def form(self, members, has_keepers=True):
        self.cluster.form(3)
        self.cluster.admit(*FIVE)
        if members == FIVE:
            self.cluster.grow()
        if has_keepers:
            self.keepers_know(members)
        self.run_monitoring(members)

    def run_monitoring(self, inventory):
        endpoints = self.cluster.endpoint_list(inventory)
        self.watcher = asking(self.exporter, endpoints, keeper_port=self.keepers.server_port)
        return self.poll()

    def keepers_know(self, members, **more):
        endpoints = self.cluster.endpoint_list(members)
        self.keepers.answer = {"cluster": "shop", "endpoints": endpoints, **more}

    def poll(self):
        return scrape(self.exporter, self.watcher)

    def down(self):
        """The members for which AetherMemberDown would be pending."""
        return [node for node, up in self.poll().of_nodes("aether_member_up").items() if not up]

    def stop(self, *names):
        for name in names:
            self.cluster.stop(name)
        self.cluster.advance(30)

    def start(self, *names):
        for name in names:
            self.starts += 1
            self.cluster.start_node(name, f"{name}-{self.starts}")
            self.cluster.advance(20)

    def restart(self, name):
        self.stop(name)
        assert self.down() == [name]
        assert self.poll()("aether_cluster_quorum") == 1
        self.start(name)
        self.assert_quiet()

    def assert_quiet(self):
        """No critical alert is pending."""
        numbers = self.poll()
        assert set(numbers.of_nodes("aether_member_up").values()) == {1}
        assert numbers("aether_cluster_quorum") == 1
        assert numbers("aether_cluster_leaderless_since_timestamp_seconds") is None
        assert not {code for code, _node in numbers.findings()} & {"foreign", "wrong_id"}
        return numbers


@pytest.fixture
def watched(exporter):
    with (
        Shop() as cluster,
        answering_server({"cluster": "shop"}) as keepers,
    ):
        yield Watched(exporter, cluster, keepers)


def unasked(numbers):
    return [node for node, is_so in numbers.of_nodes("aether_member_unasked").items() if is_so]


def test_new_members_without_an_address_raise_nothing_until_one_is_lost(watched):
    watched.form(THREE, has_keepers=False)
    watched.cluster.resize(5)
    for name in ("n4", "n5"):
        watched.start(name)
        watched.assert_quiet()
    watched.cluster.declare_stream("entity:orders", partitions=8)
    watched.cluster.advance(20)
    numbers = watched.assert_quiet()
    assert numbers("aether_cluster_members") == 5
    assert numbers("aether_cluster_can_lose_members") == 2
    assert numbers("aether_cluster_data_whole") == 1
    assert unasked(numbers) == ["n4", "n5"]
    assert numbers("aether_member_healthy", node="n4") is None
    watched.stop("n5")
    assert watched.down() == ["n5"]
    watched.run_monitoring(THREE)  # as after a restart of the exporter
    assert watched.down() == ["n5"]


@pytest.mark.parametrize("inventory", [THREE, FIVE])
def test_growth_ends_with_the_addresses_that_the_keepers_know(watched, inventory):
    watched.form(THREE)
    watched.run_monitoring(inventory)
    watched.cluster.resize(5)
    for name in ("n4", "n5"):
        watched.start(name)
        watched.assert_quiet()
    watched.keepers_know(FIVE)
    watched.poll()
    numbers = watched.assert_quiet()
    assert unasked(numbers) == []
    assert list(numbers.of_nodes("aether_heap_usage_ratio")) == FIVE
    assert numbers("aether_cluster_complete") == 1


def test_new_node_that_is_rolled_back_is_no_lost_member(watched):
    watched.form(THREE)
    watched.keepers_know(THREE, locked=True)
    watched.cluster.resize(5)
    watched.start("n4", "n5")
    watched.poll()
    watched.assert_quiet()
    watched.stop("n5")
    watched.assert_quiet()
    watched.keepers_know(THREE)  # the playbook has failed
    watched.assert_quiet()
    watched.stop("n4")
    assert watched.down() == ["n4"]


def test_removal_and_an_inventory_that_still_has_the_members(watched):
    watched.form(FIVE, has_keepers=False)
    watched.cluster.resize(3)
    watched.stop("n4", "n5")
    for numbers in (watched.poll(), watched.run_monitoring(FIVE)):
        assert numbers.of_nodes("aether_member_up") == dict.fromkeys(THREE, 1)
        assert numbers("aether_cluster_complete") == 1
    watched.stop("n3")
    assert watched.down() == ["n3"]


@pytest.mark.parametrize("succeeds", [True, False])
def test_member_that_stops_before_it_has_lost_its_seat(watched, succeeds):
    watched.form(FIVE)
    watched.stop("n4")  # lost before the playbook began
    watched.keepers_know(FIVE, locked=True, leaving=["n4", "n5"])
    watched.poll()
    watched.stop("n5")
    assert watched.down() == ["n4"]
    watched.keepers.answer = {"cluster": "shop"}  # they restart
    assert watched.down() == ["n4"]
    watched.keepers_know(THREE if succeeds else FIVE)
    assert watched.down() == (["n4"] if succeeds else ["n4", "n5"])
    assert watched.poll()("aether_cluster_can_lose_members") == 0


@pytest.mark.parametrize("has_keepers", [True, False])
def test_member_that_returns_at_another_address(watched, has_keepers):
    watched.form(THREE, has_keepers)
    watched.stop("n3")
    assert watched.down() == ["n3"]
    watched.cluster.start_node("other", "n3-2")
    watched.cluster.advance(20)
    watched.assert_quiet()
    if has_keepers:
        watched.keepers.answer["endpoints"][2] = f"n3={watched.cluster.url('other')}"
        watched.poll()
    assert unasked(watched.assert_quiet()) == ([] if has_keepers else ["n3"])
    watched.stop("other")
    assert [watched.down() for _poll in range(3)] == [["n3"]] * 3


def test_keepers_tell_the_lock_and_the_cpu_quota(watched):
    watched.form(THREE)
    watched.cluster.set("n2", cpu=0.6)  # of two cores
    watched.keepers_know(THREE, locked=True, cpu_limit=1.2)
    watched.restart("n3")
    time.sleep(2)
    numbers = watched.poll()
    assert numbers("aether_cpu_usage_ratio", node="n2") == pytest.approx(1, abs=0.02)
    assert numbers("aether_cluster_locked") == 1
    watched.keepers_know(THREE)
    watched.poll()
    watched.restart("n2")
    assert watched.poll().of_nodes("aether_member_restarts_total") == {"n1": 0, "n2": 1, "n3": 0}


def test_member_that_runs_with_a_wrong_list_removes_nobody(watched):
    watched.form(THREE)
    watched.cluster.kill(*THREE)
    keys = {"AETHER_API_KEYS": KEY}
    watched.cluster.start_node("n3", "n3-2", {f"{name}-2": name for name in FIVE[2:]}, environ=keys)
    watched.cluster.advance(20)
    assert watched.down() == ["n1", "n2"]
    assert watched.poll()("aether_cluster_quorum") == 0


def view_of(own, voters, live):
    def names(ids):
        return frozenset(node_id.partition("-")[0] for node_id in ids)

    (name,) = names([own])
    return View(
        "url",
        name,
        name,
        ready=True,
        peers=names(live),
        cluster_size=len(voters),
        core_nodes=names(voters),
        lifecycle=dict.fromkeys(names(live), "ON_DUTY"),
        processes=Processes(own, tuple(voters), tuple(live)),
    )


def test_lost_member_stays_when_another_one_takes_its_seat(exporter):
    roster = exporter.roster.Roster(FIVE)
    keepers = exporter.roster.KeepersWord.of([])
    first = [f"{name}-1" for name in FIVE]
    roster.follow([view_of(own, first, first) for own in first], keepers)
    live = [*first[:3], "n4-2"]
    roster.follow([view_of(own, [*live, "n4-1"], live) for own in live], keepers)
    assert roster.members == tuple(FIVE)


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
