# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Hosts that were lost before a recovery or a replacement come back, and their nodes start."""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.plan import Want
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha import advice
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.order import (
    changes,
    outdated_nodes,
)
from support.clusters.builders import cluster, gone, member

OLD, RECOVERED = ["n1", "n2", "n3"], ["n3", "n4", "n5"]
FIVE = ["n1", "n2", "n3", "n4", "n5"]
STOP = "systemctl disable --now aether-keeper aether"


def after_recovery(*returned):
    old = [
        member(node, OLD, peers=frozenset(returned)) if node in returned else gone(node)
        for node in ("n1", "n2")
    ]
    return cluster(*old, *(member(node, RECOVERED) for node in RECOVERED), ids=FIVE)


@pytest.mark.parametrize("returned", [("n1", "n2"), ("n2",)])
def test_status_names_only_the_outdated_nodes(returned):
    (finding,) = advice.of_members(after_recovery(*returned), ())
    assert finding.sentence.startswith(f"{', '.join(returned)}: the node runs with an old peer")
    assert finding.commands == (STOP,)


@pytest.mark.parametrize("change", ["add", "start", "restart", "upgrade"])
def test_a_refusal_names_them_and_the_command_that_stops_them(change):
    (refusal,) = changes.plan_changes(after_recovery("n1", "n2"), Want(change)).refusals
    assert refusal.code == "outdated_node"
    assert refusal.sentence.startswith("n1, n2:")
    assert refusal.commands == (STOP,)


def test_add_node_takes_them_once_they_are_stopped():
    plan = changes.plan_changes(after_recovery(), Want("add"))
    assert {step.node for step in plan.steps if step.action == "join"} == {"n1", "n2"}


@pytest.mark.parametrize(
    ("digits", "outdated"),
    [
        pytest.param({1: "124", 2: "124", 3: "123", 4: "124"}, ["3"], id="replaced"),
        pytest.param({1: "12345", 2: "345", 3: "345", 4: "345"}, [], id="names every member"),
        pytest.param({1: "12345", 2: "123", 3: "123", 4: "12345"}, [], id="growth"),
        pytest.param({1: "123", 2: "123", 3: "123", 4: "2345"}, [], id="new node first"),
        pytest.param({1: "123", 2: "123", 3: "123", 4: "12345", 5: "12345"}, [], id="removal"),
        pytest.param({1: "123", 2: "123", 4: "345", 5: "345"}, [], id="nobody to decide"),
        pytest.param({1: "123", 2: "123", 3: "345"}, [], id="no majority to decide"),
    ],
)
def test_only_a_node_that_a_majority_has_given_up_is_outdated(digits, outdated):
    lists = {str(node): frozenset(peers) for node, peers in digits.items()}
    assert outdated_nodes.outdated_nodes(lists) == outdated
