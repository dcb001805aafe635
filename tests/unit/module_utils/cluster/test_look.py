# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Borderline cases of what follows from the members' answers."""

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.look import (
    separate_clusters,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.model import Instance
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.quorum import Standing
from support.clusters.builders import cluster, gone, member, stateless

FIVE = ("n1", "n2", "n3", "n4", "n5")
THREE = FIVE[:3]


def look_at(ids=THREE, **differences):
    """Healthy members, except for those that are given as a view or with other fields."""
    views = {node: differences.get(node, {}) for node in ids}
    return cluster(*(member(i, ids, **v) if isinstance(v, dict) else v for i, v in views.items()))


def seeing(*nodes):
    return {"peers": frozenset(nodes)}


def wanting(count, name="slice cart"):
    return {"evidence": ((name, str(count)),)}


@pytest.mark.parametrize(("needed", "holds"), [(0, False), (1, True), (2, False)])
def test_a_single_node_has_a_quorum_only_with_a_list_of_one(needed, holds):
    assert Standing("n1", frozenset(["n1"]), needed).holds_without(set()) is holds


def test_an_unknown_uptime_is_zero():
    assert look_at(n2={"uptime": 7}).uptimes == {"n1": 0, "n2": 7, "n3": 0}


@pytest.mark.parametrize(
    ("asked", "running", "is_unconfirmed"),
    [(1, 3, True), (2, 3, True), (2, 2, False), (1, 2, False), (3, 5, False)],
)
def test_members_that_the_inventory_lacks_count_only_in_reports(asked, running, is_unconfirmed):
    look = cluster(*(member(node, FIVE, **seeing(*FIVE[:running])) for node in FIVE[:asked]))
    assert (look.absent, look.absent_running) == (FIVE[asked:], FIVE[asked:running])
    assert (look.needed, look.quorate) == (3, asked >= 3)
    assert look.is_majority_unconfirmed is is_unconfirmed
    assert look.as_reported.have == (asked if running >= 3 else 0)


def test_an_unhealthy_member_vouches_for_no_majority():
    assert not cluster(member("n1", FIVE, leader=None)).is_majority_unconfirmed


@pytest.mark.parametrize(
    ("sizes", "needed"), [((3, 7, 7), 4), ((3, 3, 7), 2), ((3, 3), 2), ((3,), 3), ((9,), 3)]
)
def test_one_member_alone_does_not_change_the_majority(sizes, needed):
    views = [member(node, FIVE, cluster_size=size) for node, size in zip(FIVE, sizes)]
    assert cluster(*views, ids=FIVE).needed == needed


@pytest.mark.parametrize(
    ("second", "third", "in_sync"),
    [
        (wanting(2), wanting(3), ("n1",)),
        (wanting(1), wanting(3), ("n1", "n2")),
        (wanting(2), gone("n3"), ("n1",)),
        (wanting(1), wanting(1, "slice tax"), ("n1", "n2")),
    ],
)
def test_a_member_with_other_counts_is_out_of_sync(second, third, in_sync):
    assert look_at(n1=wanting(1), n2=second, n3=third).with_state == in_sync


def test_the_leader_is_the_first_witness_and_one_that_is_cut_off_is_none():
    assert look_at(**dict.fromkeys(THREE, {"leader": "n2"})).reliable_ids == ("n2", "n1", "n3")
    unseen_by_half = look_at(FIVE[:4], n1=seeing(*THREE), n2=seeing(*THREE))
    assert unseen_by_half.reliable_ids == THREE
    seen_by_three = look_at(FIVE, n1=seeing(*FIVE[:4]), n2=seeing(*FIVE[:4]))
    assert seen_by_three.reliable_ids == FIVE


def test_only_a_ready_and_connected_member_on_duty_takes_slices():
    seven = (*FIVE, "n6", "n7")
    lifecycle = {**dict.fromkeys(seven, "ON_DUTY"), "n5": "DRAINING"}
    look = look_at(seven, n1={"lifecycle": lifecycle, **seeing(*seven[:6])}, n6={"ready": False})
    assert look.layout.on_duty == set(FIVE[:4])


def test_an_instance_that_loads_is_not_active():
    instances = (Instance("cart", "n1", "ACTIVE"), Instance("cart", "n2", "LOADING"))
    layout = look_at(n1={"instances": instances}).layout
    assert (layout.active("cart"), layout.on("n2"), layout.on("n3")) == (["n1"], ["cart"], [])


def test_a_run_is_locked_out_only_if_a_key_is_refused_and_nobody_answers():
    refusing = gone("n3", "unauthorized")
    assert look_at(n2=gone("n2"), n3=refusing).refusing_key == ["n3"]
    assert cluster(gone("n2"), refusing).is_locked_out
    assert not cluster(gone("n2")).is_locked_out
    assert not look_at(n3=refusing).is_locked_out


def test_members_that_are_down_explain_only_a_lost_majority():
    assert look_at(n3=gone("n3")).explaining("majority") == ()
    assert [reason.code for reason in look_at(n3=gone("n3")).explaining("complete")] == ["down"]
    lost = look_at(n1={"evidence": ()}, n2=gone("n2"), n3=gone("n3")).explaining("majority")
    assert {reason.code for reason in lost} == {"down", "no_quorum", "lost_majority"}


def test_agreement_needs_a_healthy_member():
    assert look_at(["n1"]).agreed
    assert not cluster(gone("n1")).agreed
    assert not look_at(n3={"leader": "n3"}).agreed


def test_clusters_are_separate_if_neither_a_list_nor_a_connection_joins_them():
    pair = [member(node, ("n2", "n3")) for node in ("n2", "n3")]
    assert separate_clusters(cluster(member("n1", ["n1"]), *pair)) == ["n1", "n2, n3"]
    assert not separate_clusters(cluster(member("n1", ["n1"], **seeing("n1", "n2")), *pair))
    assert not separate_clusters(cluster(member("n1", THREE, **seeing("n1")), *pair))


def test_an_endpoint_without_a_name_counts_for_the_id_that_it_answers():
    assert look_at(n3={"name": None}).healthy == THREE


def test_members_that_show_nothing_never_outvote_one_with_the_state():
    assert look_at(n1={"evidence": ()}, n2={"evidence": ()}).with_state == ("n3",)
    empty = look_at(n1=stateless("n1", THREE), n2={"evidence": ()}, n3=gone("n3"))
    assert empty.with_state == ("n2",)


def test_a_member_that_should_show_its_list_and_does_not_has_no_quorum():
    assert not look_at(n3={"cluster_size": 0}).members["n3"].has_quorum
