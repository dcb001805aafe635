# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A prediction of the next unload saves drains, and counts only while the leader confirms it."""

import contextlib

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.look import Layout
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.model import Instance
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.routes import Routing
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.drains import (
    eviction,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.instances import (
    owner,
    route_plan,
    unload_order,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.session import Session
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members import drain
from support.clusters.fakes import parameters
from support.clusters.routed import artifact, routed_cluster

PREDICTING = owner.Leeway(predicts_unloads=True)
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


@contextlib.contextmanager
def known_on_one_host(size=3):
    """Three members run cart. The tables have forgotten two, among them the one listed last."""
    with routed_cluster(size, {"cart": 3}) as cluster:
        [entry] = cluster.get("n1", "/api/slices")["slices"]
        known, *forgotten = [instance["nodeId"] for instance in entry["instances"]]
        for node in cluster.nodes.values():
            for member in forgotten:
                node.routes.forget(member)
        with Session(parameters(drain, endpoints=cluster.endpoint_list())) as session:
            session.look()
            yield cluster, session, known


def test_a_step_relies_on_the_prediction_before_it_gives_up_its_drain(quick):
    with known_on_one_host() as (cluster, session, known):
        eviction.Eviction(session, known, cluster.ids, 0.0)._make_room({artifact("cart"): 2})
        assert len(cluster.hosts("cart")) == 2
        assert cluster.unreachable("cart") == {}


def test_a_wrong_prediction_is_repaired_and_not_relied_on_again():
    with known_on_one_host() as (cluster, session, known):
        cluster.set("n1", unloads=f"cart={known}")
        guard = owner.owner_of(session)
        with pytest.raises(AetherError, match="cart stays at 3 instances"):
            guard.lower({artifact("cart"): 2}, leeway=PREDICTING)
        assert guard._order.was_wrong
        assert cluster.unreachable("cart") == {}


def test_aether_drain_predicts_nothing(tmp_path, monkeypatch):
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    with known_on_one_host() as (cluster, session, known):
        options = parameters(drain, endpoints=cluster.endpoint_list(), name=known, make_room=True)
        with pytest.raises(AetherError) as refused:
            drain.run(options, session)
        assert refused.value.kind == "routes_at_risk"
        assert len(cluster.hosts("cart")) == 3


@pytest.mark.parametrize(("confirmations", "move"), [(1, "drain"), (2, "unload")])
def test_only_a_confirmed_order_saves_a_drain(confirmations, move):
    with known_on_one_host(size=4) as (_cluster, session, _known):
        guard = owner.owner_of(session)
        for _unload in range(confirmations):
            guard._order.compare("cart", layout("n3 n1 n2"), layout("n3 n1"))
        chosen = guard._next_lowering(guard._planner(), {artifact("cart"): 2}, True, PREDICTING)
    assert chosen.kind == move
