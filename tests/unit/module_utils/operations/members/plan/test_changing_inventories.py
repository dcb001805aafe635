# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The members' peer lists say who belongs to the cluster, whatever the inventory has."""

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.refusals import (
    unsafe_to_write,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.report import status_table
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import info
from support.clusters.builders import cluster, gone, member
from support.plays import planning

SEVEN = [f"n{number}" for number in range(1, 8)]
FIVE = SEVEN[:5]
THREE = SEVEN[:3]
OLDER_INVENTORIES = pytest.mark.parametrize("listed", [FIVE[1:4], THREE, ["n2"]], ids="-".join)


@pytest.fixture(scope="module")
def five():
    return planning.running_site(5)


@pytest.fixture(scope="module")
def without_n4():
    site = planning.running_site(5)
    site.shut_down("n4")
    site.world.advance(60)
    return site


def seen_with(listed, everyone, dead=()):
    """Build the look of an inventory. Its hosts that are no members run no node."""
    alive = [node for node in everyone if node not in dead]
    shown = {"peers": frozenset(alive), "leader": alive[0]}
    return cluster(*(member(i, everyone, **shown) if i in alive else gone(i) for i in listed))


def codes(findings):
    return [finding.code for finding in findings]


def status(site, listed, **options):
    return site.task(info, endpoints=[site.host(name)["endpoint"] for name in listed], **options)


def planned(site, change, listed, **options):
    return planning.planned(site, change, [site.host(name) for name in listed], **options)


@OLDER_INVENTORIES
def test_status_blames_an_older_inventory_and_nothing_else(five, listed):
    result = status(five, listed)
    lacking = ", ".join(name for name in FIVE if name not in listed)
    (finding,) = result["attention"]
    assert finding["sentence"].startswith(f"The inventory lacks {lacking}, and may be outdated")
    assert not finding["play"] and not result["complete"]
    assert "NO MAJORITY" not in str(result["table"])


def test_only_a_wait_demands_proof_of_the_majority(five):
    assert status(five, FIVE[1:4])["majority"]
    with pytest.raises(AetherError, match="majority is false"):
        status(five, FIVE[1:4], wait_for=["majority"], timeout=0.1)


@OLDER_INVENTORIES
@pytest.mark.parametrize("change", ["start", "add", "restart", "upgrade", "full_restart"])
def test_a_plan_blames_an_older_inventory(five, listed, change):
    (refusal,) = planned(five, change, listed)["refusals"]
    assert refusal["code"] == "not_in_inventory"
    assert "may be outdated" in refusal["sentence"]


@pytest.mark.parametrize("everyone, listed", [(FIVE, FIVE[1:4]), (SEVEN, THREE)])
def test_a_gate_takes_no_connection_as_proof_and_names_the_inventory(everyone, listed):
    look = seen_with(listed, everyone)
    assert codes(look.explaining("majority")) == ["unconfirmed_majority"]
    assert "foreign" not in codes(look.reasons)
    assert codes(unsafe_to_write(look)) == ["not_in_inventory"]


def test_a_report_counts_no_spare_member_that_it_has_not_asked():
    assert seen_with(FIVE[1:4], FIVE).as_reported.can_lose == 0


def test_a_dead_leader_that_the_inventory_lacks_is_no_stranger():
    look = cluster(*(member(i, THREE, peers=frozenset(THREE[1:])) for i in THREE[1:]))
    assert {"dead_leader", "lost_majority"} <= set(codes(look.as_reported.reasons))
    assert "foreign" not in codes(look.reasons)


def test_a_survivor_that_is_not_ready_proves_nothing_by_its_connections():
    look = cluster(member("n1", THREE, ready=False)).as_reported
    assert "NO MAJORITY" in status_table(look)[-1]


def test_an_id_from_the_peer_lists_is_enough_to_remove_a_dead_member(without_n4):
    listed = [*THREE, "n5"]
    plan = planned(without_n4, "remove", listed, remove=["n4", "n5"], remove_dead=True)
    assert [(step["node"], step["seats"]) for step in plan["steps"]] == [("n5", 3)]


@pytest.mark.parametrize(
    ("remove", "remove_dead", "code"),
    [
        (["n4", "n5"], False, "not_in_inventory"),
        (["n4", "n5"], True, "still_alive"),
        (["n4", "n5", "n77"], True, "no_member"),
    ],
)
def test_what_an_id_is_not_enough_for(without_n4, remove, remove_dead, code):
    plan = planned(without_n4, "remove", THREE, remove=remove, remove_dead=remove_dead)
    assert planning.codes(plan) == [code]


def test_an_inventory_from_before_a_replacement_gets_no_command_that_undoes_it(five):
    assert not any(entry["play"] for entry in status(five, [*FIVE[:4], "n9"])["attention"][:1])
