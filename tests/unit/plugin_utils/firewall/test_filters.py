# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Whom each packet filter admits, and in which order the hosts get theirs."""

from __future__ import annotations

import re
import subprocess
import sys
from dataclasses import asdict, replace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.host_state import HostState
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.host import Host
from ansible_collections.pragmatica.aether.plugins.module_utils.host.firewall.admission import (
    Admission,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.firewall.rules import Rules
from ansible_collections.pragmatica.aether.plugins.module_utils.host.firewall.state import (
    FilterState,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import (
    compared_hosts,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.firewall import findings
from ansible_collections.pragmatica.aether.plugins.plugin_utils.firewall.filter_hosts import Visits
from ansible_collections.pragmatica.aether.plugins.plugin_utils.firewall.rollout import (
    Rollout,
    differing,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.firewall.wanted import WantedFilters
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.cluster import Inventory
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.variables import typed
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run_state import RegisteredPlan
from support.plays.hostvars import HostVars

THREE = ["n1", "n2", "n3"]
FORMED = Admission(
    cluster_ports=["8090/udp", "8190/udp"],
    management_ports=["8080/tcp", "8080/udp"],
    members={f"n{n}": [f"10.0.0.{n}", f"10.1.0.{n}"] for n in (1, 2, 3)},
)
IN_ORDER = FilterState(has_nft=True, is_installed=True, is_in_order=True, admission=FORMED)
CHANGED = replace(IN_ORDER, is_in_order=False, admitted=["10.0.0.1"])


def host(number, state=IN_ORDER, active=True, **variables):
    """A host with two interfaces. Without a state, it was not inspected."""
    own = {"ansible_host": f"10.0.0.{number}", **variables}
    if state:
        firewall = asdict(replace(state, addresses=[f"10.0.0.{number}", f"10.1.0.{number}"]))
        own["aether__host"] = {"active": active, "firewall": firewall}
    return own


def inventory(monitoring=(), common=(), **changes):
    hosts = {f"n{number}": host(number) for number in (1, 2, 3)} | changes
    hosts = {name: own for name, own in hosts.items() if own}
    members = [name for name in hosts if name.startswith("n")]
    groups = {"aether_nodes": members, "aether_monitoring": list(monitoring)}
    hostvars = HostVars({n: {**dict(common), **own, "groups": groups} for n, own in hosts.items()})
    return Inventory({**hostvars["n1"], "inventory_hostname": "n1", "hostvars": hostvars})


def plan(members=THREE, everyone=None, starting=()):
    steps = [{"host": name, "action": "join"} for name in starting]
    return RegisteredPlan({"steps": steps}, members=members, everyone=everyone or members)


@pytest.mark.parametrize("n3", [host(3), host(3, None)], ids=["inspected", "unreachable"])
def test_an_unchanged_cluster_needs_no_visit(n3):
    filters = WantedFilters(inventory(n3=n3))
    assert differing(filters, filters.before_steps(plan())) == []
    assert differing(filters, filters.at_end(plan(), THREE)) == []


def test_a_moved_member_has_both_addresses_until_the_end():
    filters = WantedFilters(inventory(n3=host(9, FilterState(), active=False)))
    moving = plan(starting=["n3"])
    during = filters.before_steps(moving)
    assert during["n1"].members["n3"] == ["10.0.0.3", "10.0.0.9", "10.1.0.3", "10.1.0.9"]
    assert during["n3"].members["n3"] == ["10.0.0.9", "10.1.0.9"]
    assert filters.at_end(moving, [])["n1"].members["n3"] == ["10.0.0.9", "10.1.0.9"]


def test_a_member_that_leaves_is_admitted_by_a_first_filter_until_the_end():
    bare = {f"n{number}": host(number, FilterState()) for number in (1, 2, 3)}
    removal = plan(["n1", "n2"], everyone=THREE)
    assert list(WantedFilters(inventory(**bare)).before_steps(removal)["n1"].members) == THREE
    at_end = WantedFilters(inventory()).at_end(removal, [])
    assert {name: list(one.members) for name, one in at_end.items()} == {
        "n1": ["n1", "n2"],
        "n2": ["n1", "n2"],
    }


def test_a_removed_host_whose_node_runs_again_is_not_admitted():
    filters = WantedFilters(inventory(n4=host(4)))
    assert "n4" not in filters.before_steps(plan(everyone=[*THREE, "n4"]))["n1"].members


def test_a_member_that_only_the_inventory_lacks_keeps_its_place():
    filters = WantedFilters(inventory(n3=None))
    assert filters.at_end(plan(everyone=["n1", "n2"]), [])["n1"] == FORMED


def test_a_host_that_the_run_leaves_out_gets_no_first_filter_and_loses_none():
    left_out = inventory(n2=host(2, FilterState()), n3=host(3, aether_firewall=False))
    assert list(WantedFilters(left_out).before_steps(plan(everyone=["n1"]))) == ["n1"]


def test_a_changed_filter_follows_the_members_because_its_file_is_loaded_again():
    filters = WantedFilters(inventory(n2=host(2, CHANGED), n4=host(4, FilterState(), active=False)))
    growth = plan([*THREE, "n4"], everyone=["n4"], starting=["n4"])
    assert "n4" in filters.before_steps(growth)["n2"].members
    assert list(filters.at_end(plan(["n1", "n2"]), [])["n2"].members) == ["n1", "n2"]


def test_status_names_the_guests():
    states = {"n1": replace(IN_ORDER, guests=["10.0.0.4", "10.0.0.5"]), "n2": IN_ORDER}
    hosts = [Host(id=name, state=HostState(firewall=asdict(one))) for name, one in states.items()]
    [line] = compared_hosts.guest_lines(hosts)
    assert line.startswith("The packet filter of n1 admits 10.0.0.4, 10.0.0.5 for now.")
    assert compared_hosts.guest_lines(hosts[1:]) == []


def test_the_port_of_a_running_node_stays_closed_until_it_restarts():
    n1 = host(1, aether_management_port=9080)
    n1["aether__host"]["configured_ports"] = {"aether_management_port": 8080}
    filters = WantedFilters(inventory(n1=n1))
    previous, new = ["8080/tcp", "8080/udp"], ["9080/tcp", "9080/udp"]
    assert filters.at_end(plan(), [])["n1"].management_ports == previous + new
    assert filters.at_end(plan(), ["n1"])["n1"].management_ports == new


def test_clients_get_only_the_management_port():
    common = {"aether_via": "gate", "aether_management_from": "192.0.2.0/24, 192.0.2.7"}
    others = {"watch": host(20, None), "gate": {"ansible_host": "gate.example.org"}}
    wanted = WantedFilters(inventory(["watch"], common, **others)).exact("n1", THREE)
    assert wanted.members == FORMED.members
    rules = Rules("aether", wanted, {"gate.example.org": ["2001:db8::1"]})
    text = rules.files("nft")["/etc/aether-firewall.nft"]
    assert "interval; elements = { 10.0.0.20/32, 192.0.2.0/24 }" in text
    assert "interval; elements = { 2001:db8::1/128 }" in text
    assert Rules.from_text("aether", text) == rules


def test_what_no_rule_admits_is_dropped_at_all_ports():
    text = Rules("aether", FORMED, {}).files("nft")["/etc/aether-firewall.nft"]
    last_rules = dict(re.findall(r"(?s)chain (\w+) \{.*?([^\n]+)\n  \}", text))
    assert last_rules["cluster"].strip() == "jump strangers"
    assert last_rules["management"].strip() == "jump strangers"
    assert last_rules["strangers"].strip() == "counter drop"


@pytest.mark.parametrize(
    "value",
    ["dash.example.org", "192.0.2.300", "192.0.2.7/24", "192.0.2.7:80", "fe80::1%eth0", 7, [None]],
)
def test_what_is_no_address_or_network_is_refused(value):
    with pytest.raises(ValueError, match="Use "):
        typed("aether_management_from", value)


@pytest.mark.parametrize(
    ("changes", "problem"),
    [
        ({}, ""),
        ({"n4": host(4, FilterState(), active=False)}, ""),
        ({"n1": host(1, replace(IN_ORDER, is_in_order=False))}, findings.FILTER_MISSING),
        ({"n1": host(1, aether_firewall=False)}, findings.FILTER_UNWANTED),
        ({"n1": host(1, aether_management_from="192.0.2.7")}, findings.FILTER_OUTDATED),
        ({"n1": host(1, aether_management_from="nonsense")}, findings.FILTER_NOT_COMPARED),
        ({"n3": host(9)}, findings.FILTER_OUTDATED),
        ({"n3": None}, findings.FILTER_OUTDATED),
    ],
)
def test_what_status_says(changes, problem):
    assert findings.filter_problems(inventory(**changes))["n1"] == problem


class World:
    """Stands for the hosts and for the cluster. ``breaks_at``: the host whose filter does harm."""

    def __init__(self, strangers=(), breaks_at=""):
        self.strangers = {"cluster": list(strangers), "management": []}
        self.breaks_at = breaks_at
        self.events = []

    def visit(self, requests):
        self.events += [f"{request.state} {name}" for name, request in requests.items()]
        return Visits(dict.fromkeys(requests, {"strangers": self.strangers}), {})

    def healthy(self):
        return THREE

    def why_not_healthy(self, host, members, seconds):
        self.events.append("check")
        return "n3 is not healthy." if host == self.breaks_at else ""

    def roll_out(self, states, wanted=FORMED):
        Rollout(self, self, print).run(states, dict.fromkeys(states, wanted), THREE)


def test_more_members_need_neither_a_count_nor_a_check():
    world = World()
    world.roll_out({"n1": IN_ORDER}, FORMED.widened(Admission(members={"n4": ["10.0.0.4"]})))
    assert world.events == ["loaded n1"]


def test_an_unlisted_source_refuses_before_any_host_changes():
    world = World(strangers=["10.9.9.9"])
    with pytest.raises(AetherError, match="10.9.9.9 sends") as refused:
        world.roll_out({"n1": FilterState(), "n4": FilterState()})
    assert (refused.value.kind, world.events) == ("unlisted_source", ["counted n1"])


def test_a_failed_check_brings_the_previous_filters_back():
    world = World(breaks_at="n2")
    wider = replace(IN_ORDER, admission=FORMED.widened(Admission(members={"n4": ["10.0.0.4"]})))
    with pytest.raises(AetherError, match="taken away again from n1, n2"):
        world.roll_out({"n1": FilterState(), "n2": wider, "n3": FilterState()})
    after_count = ["loaded n1", "check", "loaded n2", "check", "absent n1", "loaded n2"]
    assert world.events[3:] == after_count


def test_a_failed_check_does_not_open_a_host_whose_table_was_changed():
    world = World(breaks_at="n1")
    with pytest.raises(AetherError, match="taken away again from n1"):
        world.roll_out({"n1": CHANGED})
    assert world.events == ["counted n1", "loaded n1", "check", "loaded n1"]


def test_no_test_can_run_the_collection_s_nft_on_this_machine():
    with pytest.raises(RuntimeError, match="must not filter this machine"):
        subprocess.run(["/nowhere/nft"], check=False)


@pytest.mark.processes
def test_nor_can_a_program_that_a_test_starts():
    program = "import subprocess; subprocess.run(['/nowhere/nft'])"
    done = subprocess.run([sys.executable, "-c", program], capture_output=True, check=False)
    assert b"must not filter this machine" in done.stderr
