# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The planner of moves, against a model in which the leader chooses at random."""

import random
from dataclasses import replace
from types import SimpleNamespace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.look import Layout
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.model import Instance, View
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.routes import (
    Routing,
    hosts_of,
    route_name,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.instances import (
    route_plan,
)


class Model:
    """Members are single letters, and all have the same table. ``outages``: slices with a 404."""

    def __init__(self, members, seed=0, **hosts):
        self.members = set(members)
        self.hosts = {name: set(own) for name, own in hosts.items()}
        self.known = {name: set(own) for name, own in hosts.items()}
        self.random = random.Random(seed)
        self.outages = set()
        self.moves = []

    def planner(self, leaving=()):
        table = {name: frozenset(known) for name, known in self.known.items()}
        routes = {name: frozenset([name]) for name in self.hosts}
        hosts = {name: frozenset(own) for name, own in self.hosts.items()}
        routing = Routing(dict.fromkeys(self.members, table), routes, hosts)
        layout = Layout("a", frozenset(self.members), {}, hosts, self.counts(), {})
        return route_plan.RoutePlanner(routing, layout, self.members, leaving)

    def counts(self):
        return {name: len(hosts) for name, hosts in self.hosts.items()}

    def add(self, name):
        member = self.random.choice(sorted(self.members - self.hosts[name]))
        self.hosts[name].add(member)
        self.known[name].add(member)

    def unload(self, name, member=None):
        member = member or self.random.choice(sorted(self.hosts[name]))
        self.hosts[name].remove(member)
        for other, known in self.known.items():
            known.discard(member)
            if not known and self.hosts[other] != self.members:
                self.outages.add(other)

    def drain(self, member):
        for name in [name for name, hosts in self.hosts.items() if member in hosts]:
            self.add(name)
            self.unload(name, member)

    def follow(self, choose):
        while move := choose(self.planner()):
            self.moves.append(move.kind)
            assert len(self.moves) < 200
            getattr(self, move.kind)(move.subject)

    def scale(self, name, count):
        wanted = {**self.counts(), name: count}
        while len(self.hosts[name]) < count:
            self.add(name)
        self.follow(lambda planner: planner.lowering({name: count}))
        self.follow(lambda planner: planner.toward(wanted))
        self.follow(lambda planner: planner.announcing(planner.routing.at_risk()))


def shop(seed):
    return Model("abcde", seed, stock="abc", pay="dea", price="bcd", ship="eab", order="cde")


def test_two_slices_go_up_and_down_without_an_outage_or_a_restart():
    exact = 0
    for seed in range(50):
        model = shop(seed)
        for name in ("stock", "pay"):
            model.scale(name, 5)
            model.scale(name, 2)
        assert not model.outages
        exact += list(model.counts().values()) == [2, 2, 3, 3, 3]
    assert exact == 50


@pytest.mark.parametrize("members", ["abc", "abcde", "abcdefg"])
def test_no_series_of_counts_loses_a_route(members):
    for seed in range(15):
        model = Model(members, seed, stock="ab", pay="c", price="abc")
        for _change in range(8):
            name = model.random.choice(sorted(model.hosts))
            model.scale(name, model.random.randint(1, len(members)))
        assert "unload" in model.moves
        assert not model.outages


def test_a_slice_that_is_everywhere_and_known_nowhere_needs_a_restart():
    model = Model("abc", stock="abc")
    model.known["stock"].clear()
    planner = model.planner()
    assert planner.routing.lost() == []
    assert planner.lowering({"stock": 2}) is None
    assert planner.member_to_restart({"stock": 2}) == "b"


def test_no_extra_instance_takes_the_room_of_the_drain_that_it_is_for():
    model = Model("abc", stock="abc", pay="ab")
    model.known["pay"] = {"a"}
    assert model.planner().lowering({"stock": 2}) == route_plan.Move("add", "pay")
    assert model.planner().lowering({"stock": 2}, keep_room=True) is None


def test_a_single_instance_gets_a_second_one_before_its_member_is_drained():
    model = Model("abc", stock="ab", pay="a")
    model.follow(lambda planner: planner.before_drain("a", keep_room=True))
    model.drain("a")
    assert (model.moves, model.outages) == (["add"], set())


@pytest.mark.parametrize(
    ("stays", "leaves", "is_exposed", "adds"),
    [
        ("abc", "ab", False, False),
        ("abc", "abc", True, True),
        ("abcd", "abcde", True, True),
        ("abc", "abcde", True, False),
    ],
)
def test_an_instance_is_added_only_where_it_outlasts_a_removal(stays, leaves, is_exposed, adds):
    planner = Model("abcde", stock=stays, old=leaves).planner(leaving=["old"])
    assert bool(planner.exposed_by_removal()) is is_exposed
    assert bool(planner.before_removal()) is adds


def test_the_last_free_member_is_kept_for_the_repair_if_another_has_a_stale_entry():
    planner = Model("abcde", stock="abc", old="abcde").planner(leaving=["old"])
    layout = planner.layout._replace(hosts={**planner.layout.hosts, "stock": frozenset("abcd")})
    assert replace(planner, layout=layout).before_removal() is None


def test_a_member_is_drained_where_only_the_leader_counts_an_instance():
    planner = Model("abcde", stock="ab", pay="cd").planner()
    layout = planner.layout._replace(
        hosts={
            name: {member: Instance(name, member, "ACTIVE") for member in members}
            for name, members in {"stock": "abc", "pay": "cd"}.items()
        },
        targets={"stock": 3, "pay": 2},
    )
    planner = replace(planner, layout=layout)
    assert planner.lacking() == ["stock"]
    assert planner.clearing() == route_plan.Move("drain", "c")


def test_an_idle_member_is_no_host_by_a_stale_entry_on_another_one():
    stale = Instance("stock", "b", "ACTIVE")
    views = [View("", "a", instances=(stale,)), View("", "b")]
    assert hosts_of(SimpleNamespace(reliable=views, answering=views), "stock") == set()


@pytest.mark.parametrize(
    ("members", "known", "slices", "is_safe"),
    [
        ("abc", "abc", 2, True),
        ("abc", "abc", 4, False),
        ("abc", "ab", 2, True),
        ("abc", "a", 2, False),
        ("abcde", "abcde", 4, True),
        ("abcde", "abcde", 6, False),
        ("abc", "a", 1, True),
    ],
)
def test_room_for_a_drain_is_only_begun_if_it_may_be_finished(members, known, slices, is_safe):
    names = [f"slice{number}" for number in range(slices)]
    model = Model(members, **dict.fromkeys(names, members))
    model.known = {name: set(known) for name in names}
    assert model.planner().can_lower_together(names) is is_safe


def test_a_slice_that_lacks_an_instance_can_still_get_one():
    planner = Model("abcde", stock="ab").planner()
    planner.layout.targets["stock"] = 3
    assert planner.can_add("stock")


@pytest.mark.parametrize("first", range(5))
def test_the_repair_of_all_slices_leaves_a_member_to_drain(first):
    model = shop(0)
    turns = iter(("abcde" * 6)[first:])
    lost = list(model.hosts)
    model.hosts["new"] = model.members - {"abcde"[first]}
    order = model.planner().order_of_adding(lost, ["new"])
    assert len({next(m for m in turns if m not in model.hosts[name]) for name in order}) < 5


def test_lost_routes_and_those_at_risk():
    model = Model("abc", stock="ab", pay="ab", price="ab", single="a")
    model.known.update(stock={"c"}, pay={"a"})  # c does not run it
    routing = model.planner().routing
    assert routing.problems() == ["Lost routes of stock: 404 on c for stock."]
    assert routing.at_risk() == {"pay"}


@pytest.mark.parametrize("path", ["/a/b", "/a/b/", "a//b", "/a/b/{id:Long}/c", "/a/b?limit"])
def test_a_manifest_and_a_table_name_a_route_alike(path):
    assert route_name("get", path) == "GET /a/b"
