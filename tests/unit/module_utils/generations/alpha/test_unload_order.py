# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A prediction of the next unload saves drains, and counts only while the leader confirms it."""

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.look import Layout
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.model import Instance
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.routes import Routing
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha import (
    route_plan,
    unload_order,
)

MEMBERS = frozenset({"n1", "n2", "n3", "n4"})


def layout(hosts, wanted=3):
    entries = {node: Instance("cart", node, "ACTIVE", "") for node in hosts.split()}
    return Layout("n1", MEMBERS, {}, {"cart": entries}, {"cart": wanted}, {}, ())


@pytest.mark.parametrize(
    ("remaining", "is_confirmed"),
    [
        (["n3 n1"], False),
        (["n3 n1", "n3 n1"], True),
        (["n3 n1", "n3 n1 n2"], False),
        (["n3 n1", "n3 n1 n2", "n3 n1"], True),
        (["n1 n2", "n3 n1", "n3 n1"], False),
        (["n3 n1", "n3 n1", "n3"], False),
    ],
)
def test_two_unloads_confirm_the_order_and_one_refutes_it(remaining, is_confirmed):
    order = unload_order.UnloadOrder()
    for hosts in remaining:
        order.compare("cart", layout("n3 n1 n2"), layout(hosts))
    assert order.is_confirmed("n1") == is_confirmed
    assert not order.is_confirmed("n2")


@pytest.mark.parametrize(
    ("listed", "knows_order", "exposed"),
    [
        pytest.param(layout("n3 n1 n2"), True, set(), id="a forgotten host is next"),
        pytest.param(layout("n3 n2 n1"), True, {"cart"}, id="the known host is next"),
        pytest.param(layout("n3 n1 n2"), False, {"cart"}, id="unconfirmed"),
        pytest.param(layout("n3 n2 n1 n4", wanted=4), True, {"cart"}, id="stale entry"),
        pytest.param(layout("n3 n1 n2", wanted=2), True, {"cart"}, id="two would go"),
    ],
)
def test_a_slice_that_is_known_on_one_host_may_lose_another_one(listed, knows_order, exposed):
    routing = Routing(
        tables={member: {"GET /cart": frozenset({"n1"})} for member in MEMBERS},
        routes={"cart": frozenset({"GET /cart"})},
        hosts={"cart": frozenset({"n1", "n2", "n3"})},
    )
    planner = route_plan.RoutePlanner(routing, listed, knows_order=knows_order)
    assert planner.exposed_by_unload("cart") == exposed
