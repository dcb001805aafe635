# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which change the roles choose, and which steps may follow the order of a play."""

from __future__ import annotations

from dataclasses import replace
from types import SimpleNamespace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.host import (
    Host,
    HostState,
    Settings,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.plan import Step
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.plan import (
    ordering,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.plan.hosts import (  # noqa: E501
    change_for,
)

THREE = ("n1", "n2", "n3")
LOOK = SimpleNamespace(
    peer_lists=dict.fromkeys(THREE, frozenset(THREE)), healthy=THREE, answering=THREE
)


def host(peers=("n1:a:1", "n2:b:1", "n3:c:1"), **fields):
    command = ["java", "--peers=" + ",".join(peers)]
    state = HostState(active=True, enabled=True, peers=peers, command=command, release="new")
    state = replace(state, **fields)
    return Host(
        state=state, is_reached=True, is_compared=True, settings=Settings(wanted_release="new")
    )


NEW = host((), active=False, release="")
DOWN = host(active=False)


@pytest.mark.parametrize(
    ("hosts", "change"),
    [
        ([NEW] * 3, "start"),
        ([host(), host(), NEW], "start"),
        ([host()] * 3, "start"),
        ([host(release="old"), DOWN, DOWN], "start"),
        ([host(), host(release="old"), DOWN], "upgrade"),
        ([host(), host(enabled=False), host()], "restart"),
        ([host(enabled=False), Host(), Host()], "restart"),  # with --limit
        ([host(release="old")] * 3 + [NEW] * 2, "add"),
    ],
)
def test_the_most_urgent_change_is_chosen(hosts, change):
    assert change_for(hosts, removes=False) == change


def nodes_in_order(*steps):
    return [step.node for step in ordering.in_order(steps, LOOK, THREE)]


def test_plain_restarts_follow_the_play():
    assert nodes_in_order(*(Step(node, "restart", THREE) for node in THREE[::-1])) == [*THREE]


@pytest.mark.parametrize(
    "first",
    [
        Step("n3", "join", THREE),
        Step("n3", "stop", THREE),
        Step("n3", "restart", (*THREE, "n4")),
    ],
)
def test_no_restart_passes_another_kind_of_step(first):
    restarts = [Step("n2", "restart", THREE), Step("n1", "restart", THREE)]
    assert nodes_in_order(first, *restarts) == ["n3", "n1", "n2"]
