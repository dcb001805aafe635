# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which heaps and ports a start is refused for: only those that it changes, and that do harm."""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.host import Host
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.port_rules import (
    FOR_LOW_PORTS,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.plan import (
    changed_settings,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.wanted_node import (
    wanted_node,
)
from support.hosts.compared_hosts import as_written, drop_in

PEERS = ["n1:192.0.2.1:8090", "n2:192.0.2.2:8090", "n3:192.0.2.3:8090"]
MANAGEMENT, APPLICATION = "aether_management_port", "aether_app_http_port"
CLUSTER, KEEPER = "aether_cluster_port", "aether_keeper_port"
DOWN = {"command": []}


def judged(variables, before=None, state=None, **fields):
    """Return code and level of each finding for a host with 8 GB, whose node has ``before``."""
    seen = {
        **as_written("n1", PEERS, before or {}),
        "active": True,
        "machine": {"memory_mb": 8192},
        "configured_ports": {MANAGEMENT: 8080, APPLICATION: 8070, CLUSTER: 8090, KEEPER: 9186},
        "ports_of_others": {"tcp": [3000, 9186], "udp": [4000]},
        "unprivileged_port_start": 1024,
        **(state or {}),
    }
    wanted = wanted_node(variables, "n1", seen)
    host = Host.from_data({"id": "n1", "seen": seen, "wanted": wanted, **fields})
    return [(finding.code, finding.level) for finding in changed_settings.unfit_settings(host)]


HARMFUL = [
    ({"aether_heap": "8g"}, "heap"),
    ({"aether_heap": "9000m"}, "heap"),
    ({"aether_java_options": ["-Xmx1T"]}, "heap"),
    ({"aether_java_options": ["-XX:MaxHeapSize=17179869184"]}, "heap"),
    ({APPLICATION: 3000}, "port_taken"),
    ({APPLICATION: 9186}, "port_taken"),
    ({MANAGEMENT: 3000}, "port_taken"),
    ({CLUSTER: 4000}, "port_taken"),
    ({CLUSTER: 3900}, "port_taken"),
    ({APPLICATION: 80}, "port_privileged"),
]


@pytest.mark.parametrize("state", [{}, DOWN], ids=["runs", "down"])
@pytest.mark.parametrize(("variables", "code"), HARMFUL, ids=str)
def test_a_harmful_change_is_an_error(variables, code, state):
    assert judged(variables, state=state) == [(code, "error")]


@pytest.mark.parametrize(("variables", "code"), HARMFUL, ids=str)
def test_it_is_a_warning_if_the_user_accepts_it_or_may_change_the_host_first(variables, code):
    assert judged(variables, accepted=[code]) == [(code, "warning")]
    assert judged(variables, runs_tasks_first=True) == [(code, "warning")]


@pytest.mark.parametrize("option", ["-Xms2g", "-Xms1025m", "-XX:InitialHeapSize=2G"])
def test_an_initial_heap_above_the_maximum_cannot_be_accepted(option):
    before = {"aether_heap": "4g", "aether_java_options": [option]}
    assert judged({**before, "aether_heap": "1g"}, before, accepted=["heap"]) == [("heap", "error")]


def test_an_ambient_capability_alone_opens_no_port():
    state = {"drop_ins": [drop_in("AmbientCapabilities")]}
    assert judged({APPLICATION: 80}, state=state) == [("port_privileged", "error")]


def test_a_large_heap_that_fits_is_a_warning():
    assert judged({"aether_heap": "7g"}) == [("heap", "warning")]


@pytest.mark.parametrize(
    ("variables", "before", "state"),
    [
        ({"aether_heap": "6g"}, {}, {}),
        ({"aether_heap": "1g", "aether_java_options": ["-Xms2g", "-Xms1024m"]}, {}, {}),
        ({"aether_heap": "64g", "aether_gc": "g1"}, {"aether_heap": "64g"}, {}),
        ({"aether_heap": "64g", "aether_gc": "g1"}, {"aether_heap": "64g"}, DOWN),
        ({"aether_heap": "32g"}, {"aether_heap": "64g"}, {}),
        ({"aether_heap": "64g", "aether_java_options": ["-Xmx1g"]}, {}, {}),
        ({}, {}, {"ports_of_others": {"tcp": [8070], "udp": [8190]}}),
        ({APPLICATION: 4000, CLUSTER: 3000}, {}, {}),
        ({APPLICATION: 9186, KEEPER: 9187}, {}, {}),
        ({MANAGEMENT: 8070, APPLICATION: 8071}, {}, {}),
        ({APPLICATION: 80}, {}, {"drop_ins": [drop_in(*FOR_LOW_PORTS)]}),
        ({APPLICATION: 80}, {}, {"unprivileged_port_start": 0}),
    ],
    ids=str,
)
def test_a_harmless_start_has_no_finding(variables, before, state):
    assert judged(variables, before, state) == []


@pytest.mark.parametrize("state", [{}, DOWN], ids=["runs", "down"])
@pytest.mark.parametrize(
    "variables",
    [
        {MANAGEMENT: 8180, APPLICATION: 8080},
        {MANAGEMENT: 8070, APPLICATION: 8080},
        {MANAGEMENT: 8180, KEEPER: 8080},
    ],
    ids=["application", "swapped", "keeper"],
)
def test_nothing_gets_the_previous_management_port_in_the_same_run(variables, state):
    found = judged(variables, state=state, accepted=["port_taken"], runs_tasks_first=True)
    assert found == [("port_taken", "error")]


RETURNING = {**DOWN, "active": False, "has_launcher": True}
CHANGED_HOSTS = [
    ({"ports_of_others": {"udp": [8190]}}, "port_taken"),
    ({"ports_of_others": {"udp": [8090]}}, "port_taken"),
    ({"ports_of_others": {"tcp": [8080]}}, "port_taken"),
    ({"ports_of_others": {"tcp": [8070]}}, "port_taken"),
    ({"unprivileged_port_start": 8071}, "port_privileged"),
    ({"machine": {"memory_mb": 200}}, "heap"),
]


@pytest.mark.parametrize(("change", "code"), CHANGED_HOSTS, ids=str)
def test_the_host_of_a_returning_node_is_judged_like_a_new_one(change, code):
    running = {**change, "active": True, "has_launcher": True}
    assert judged({}, state={**RETURNING, **change}) == [(code, "error")]
    assert judged({}, state={**running, "crashes": {"count": 2}}) == [(code, "error")]
    assert judged({}, state={**RETURNING, **change}, accepted=[code]) == [(code, "warning")]
    assert judged({}, state=running) == []


def test_a_returning_node_minds_neither_its_keeper_nor_another_protocol():
    others = {"ports_of_others": {"tcp": [9186, 8190], "udp": [8070]}}
    assert judged({}, state={**RETURNING, **others}) == []


def test_the_port_of_a_keeper_that_is_not_wanted_does_not_count():
    assert judged({MANAGEMENT: 8180, KEEPER: 8080}, keeps_states=False) == []
