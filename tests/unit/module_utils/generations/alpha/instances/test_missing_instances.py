# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Slices that the product left on another number of instances than wanted."""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.blueprints import (
    from_data,
    from_toml,
    to_toml,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.model import Instance
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.placement import (
    autoscaled,
    given_up,
    unsettled,
    unsettled_line,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.slice_plan import Policy
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.instances import (
    missing_instances,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.session import Session
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    blueprint,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members import (
    quorum_check,
)
from simnode.testing import SimCluster
from support.clusters.builders import cluster as cluster_of
from support.clusters.builders import member
from support.clusters.fakes import parameters, run
from support.hosts.node_hosts import Host, change
from support.plays.planning import planned

CART = "org.example:cart:1.0.0"
SHOP = {
    "id": "org.example:shop:1.0.0",
    "slices": [{"artifact": CART, "instances": 2, "min_available": 1}],
}


def instances(cluster, node="n1"):
    shown = cluster.get(node, "/api/slices").get("slices", [])
    return {s["artifact"]: [i["state"] for i in s["instances"]] for s in shown}


def numbers(cluster):
    (shown,) = cluster.get("n1", "/api/slices")["slices"]
    return shown["targetInstances"], shown["minInstances"]


def started(cluster):
    """What start_missing says."""
    params = parameters(blueprint, endpoints=cluster.endpoint_list(), read_timeout=0.7)
    with Session(params) as session:
        return missing_instances.start_missing(session, session.look())


@pytest.fixture
def shop():
    """The slice was scaled to 3 since its blueprint was applied."""
    with SimCluster(3) as cluster:
        cluster.start_all()
        run(blueprint, cluster, **SHOP)
        run(blueprint, cluster, artifact=CART, instances=3)
        yield cluster


def give_up(cluster, *nodes):
    """The leader takes a failed start for lasting. ``nodes``: those that lose their instance."""
    leader = cluster.nodes["n1"]
    leader.duties.slices.failing.never.add(CART)
    for node in nodes:
        cluster._call(lambda n=node: leader.consensus.submit({"instance/%s/%s" % (CART, n): None}))
    left = 3 - len(nodes)
    cluster.wait(lambda: len(instances(cluster).get(CART, [])) == left, "%d instances" % left)


def test_a_slice_that_was_given_up_has_all_its_instances_again(shop):
    assert started(shop) == []
    give_up(shop, "n2", "n3")
    assert started(shop) == [CART + " had 1 of 3 instances. The blueprint is applied again."]
    shop.wait(lambda: instances(shop)[CART] == ["ACTIVE"] * 3, "three instances")


@pytest.mark.lengthy
def test_a_blueprint_with_more_than_slices_keeps_the_number(shop):
    """It is applied as it was written, with the number of instances in its file."""
    text = to_toml(from_data(SHOP["id"], SHOP["slices"])[0]) + '\n[config]\ncurrency = "EUR"\n'
    run(blueprint, shop, content=text)
    run(blueprint, shop, artifact=CART, instances=3)
    give_up(shop, "n2", "n3")
    assert len(started(shop)) == 1
    shop.wait(lambda: instances(shop)[CART] == ["ACTIVE"] * 3, "three instances")


def test_a_slice_that_cannot_start_is_left_alone(shop):
    """The product would remove its blueprint, with all other slices."""
    give_up(shop, "n1", "n2", "n3")
    leader = shop.nodes["n1"]
    details = {"artifact": CART, "nodeId": "n1", "reason": "Config section not found: database"}
    shop._call(lambda: leader.event("DEPLOYMENT_FAILED", "failed", details))
    assert started(shop) == []
    details["reason"] = "Consensus operation timed out after 2 retries"
    shop._call(lambda: leader.event("DEPLOYMENT_FAILED", "failed", details))
    assert len(started(shop)) == 1


@pytest.mark.parametrize(("hangs", "restart"), [("before", ["n1"]), ("", [])])
def test_the_oldest_member_is_to_restart_if_the_repair_hangs(shop, hangs, restart):
    give_up(shop, "n3")
    for node in shop.ids:
        shop.set(node, hang_writes=hangs)
    assert run(quorum_check, shop, require="complete", settle_timeout=0.5)["restart"] == restart


def test_a_wait_names_several_slices_in_one_line():
    def line(*names):
        targets = {"org.example:%s:1.0.0" % name: 1 for name in names}
        return unsettled_line(cluster_of(member("n1", ["n1"], targets=targets)))

    assert line() == ""
    assert line("cart") == CART + " has 0 of 1 instances active."
    assert line("cart", "tax") == "Not as many instances are active as wanted: cart, tax."


def test_slices_that_lack_the_same_share_a_sentence():
    targets = {f"org.example:{name}:1.0.0": 1 for name in ("cart", "tax")}
    look = cluster_of(member("n1", ["n1"], targets=targets))
    assert unsettled(look) == ["cart, tax: each has 0 of 1 instances active."]


def test_a_short_wait_for_instances_does_not_read_like_an_error(shop):
    give_up(shop, "n3")
    lines = []
    run(quorum_check, shop, progress=lines.append, settle_timeout=0.5)
    assert lines == ["Waiting for each slice to reach its number of instances."]


def test_a_blueprint_that_goes_while_instances_start_is_no_success():
    before = cluster_of(member("n1", ["n1"], blueprints=(SHOP["id"],)))
    quorum_check.fail_if_removed(before, before)
    with pytest.raises(quorum_check.AetherError, match="has removed org"):
        quorum_check.fail_if_removed(before, cluster_of(member("n1", ["n1"])))


@pytest.mark.lengthy
def test_the_next_restart_waits_until_they_run_again(shop):
    """Each restart would cost one more instance."""
    give_up(shop, "n2")
    n3, at_the_stop = Host(shop, "n3"), []

    def on_host(*given):
        at_the_stop.append(instances(shop)[CART])
        return n3(*given)

    on_host.name = "n3"
    change(shop, on_host)
    assert at_the_stop[0] == ["ACTIVE"] * 3


@pytest.mark.lengthy
def test_a_number_that_the_autoscaler_lowers_during_a_restart_comes_back(shop):
    shop.set("n1", autoscaler_caps=True)
    before, n3, said = numbers(shop), Host(shop, "n3"), []

    def on_host(*given):
        shop.stop("n3")
        n3.running = False
        shop.wait(lambda: numbers(shop) == (2, 2), "the autoscaler")
        shop.wait_for_quiet()
        return n3(*given)

    on_host.name = "n3"
    change(shop, on_host, progress=said.append)
    assert numbers(shop) == before == (3, 1) and instances(shop)[CART] == ["ACTIVE"] * 3
    assert any("%s was autoscaled from 3 to 2 instances" % CART in line for line in said)


def test_a_former_version_that_the_autoscaler_starts_during_a_restart_is_replaced(shop):
    n3 = Host(shop, "n3")

    def on_host(*given):
        shop.autoscale("n1", "org.example:cart:0.9.0", 3)
        shop.wait_for_quiet()
        return n3(*given)

    on_host.name = "n3"
    change(shop, on_host)
    assert instances(shop) == {CART: ["ACTIVE"] * 3} and numbers(shop) == (3, 1)


@pytest.mark.lengthy
def test_a_new_leader_that_goes_by_the_blueprint_gets_the_wanted_number(shop):
    run(blueprint, shop, artifact=CART, instances=1)
    shop.set("n2", forgets_scaling=True)
    shop.stop("n1")
    shop.wait(lambda: len(instances(shop, "n2").get(CART, ())) == 2, "one instance too many")
    said = run(quorum_check, shop, timeout=20, settle_timeout=20)["msg"]
    assert "had 2 of 1 instances" in said and instances(shop, "n2")[CART] == ["ACTIVE"]


@pytest.mark.lengthy
def test_an_instance_that_the_autoscaler_adds_for_a_member_that_leaves_is_taken_back():
    with SimCluster(5) as five:
        five.start_all()
        run(blueprint, five, **SHOP)
        first, *_others = planned(five, "remove", remove=["n4", "n5"])["steps"]
        more = [{"artifact": CART, "instances": 4, "min_available": 4}]
        run(blueprint, five, id=SHOP["id"], slices=more)
        five.wait_for_quiet()
        host = Host(five, first["node"])
        host.peers = first["peers"]
        change(five, host, step=first)
        assert numbers(five) == (2, 1) and instances(five)[CART] == ["ACTIVE"] * 2


@pytest.mark.parametrize(
    ("before", "now", "room", "is_undone"),
    [
        (3, (2, 2), 3, True),
        (3, (2, 1), 3, False),  # somebody has scaled it
        (3, (1, 1), 3, False),  # there is little to do
        (2, (3, 3), 3, False),  # there is much to do, and room
        (2, (3, 3), 2, True),
        (4, (3, 3), 3, False),  # the former number has no room
    ],
)
def test_which_numbers_come_from_the_change_of_members(before, now, room, is_undone):
    ids, shown = ["n1", "n2", "n3"], {"targets": {CART: now[0]}, "minimums": {CART: now[1]}}
    look = cluster_of(*(member(node, ids, **shown) for node in ids))
    assert bool(autoscaled({CART: [before, 1]}, look, room)) is is_undone


@pytest.mark.parametrize(
    ("states", "found"),
    [
        (["ACTIVE", "ACTIVATING", "LOADING"], {}),
        (["ACTIVE", "ACTIVATING"], {CART: 1}),  # the entry may be old, and stay for minutes
        (["ACTIVE", "ACTIVE"], {CART: 2}),
    ],
)
def test_instances_on_their_way_must_be_enough(states, found):
    ids = ["n1", "n2", "n3"]
    entries = tuple(Instance(CART, node, state) for node, state in zip(ids, states))
    look = cluster_of(*(member(node, ids, targets={CART: 3}, instances=entries) for node in ids))
    assert given_up(look) == found


def test_a_slice_without_any_instance_gets_the_minimum_of_its_file_again(shop):
    text = 'id = "%s"\n[[slices]]\nartifact = "%s"\ninstances = 3\nminAvailable = 3\n'
    with Session(parameters(blueprint, endpoints=shop.endpoint_list())) as session:
        wanted = from_toml(text % (SHOP["id"], CART))[0]
        session.slices.apply(wanted, Policy(keep_file=True))
    shop._call(shop.nodes["n1"].duties.slices.failing.forget)  # else it removes the blueprint
    give_up(shop, "n1", "n2", "n3")
    assert len(started(shop)) == 1
    shop.wait(lambda: instances(shop).get(CART) == ["ACTIVE"] * 3, "three instances")
    assert numbers(shop) == (3, 3)
