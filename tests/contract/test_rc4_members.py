# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Admission, seats and copies of the simulated rc4 node, on a virtual clock."""

from __future__ import annotations

import pytest
from simrc4.admission import CLASS, SERVICE
from simrc4.copies import SYSTEM_STREAM
from simrc4.world import ADAPTER, CONFIG, World

ORDERS = "entity:orders"
FOUNDERS = ["n1-1", "n2-1", "n3-1"]
ENVIRON = {"AETHER_CLUSTER_NAME": "shop", "AETHER_CLUSTER_SECRET": "s"}
ARGUMENTS = ["--config=" + CONFIG, "--node-id=a", "--peers=a:n1:8090,b:n2:8090,c:n3:8090"]


def formed(size=3, **switches):
    world = World(**switches)
    world.form(size, environ={"CORE_MAX": "9"})
    return world


def post(world, path, body=b""):
    return world.request("n1", "POST", "/api/v1" + path, body)


def voters(world):
    return world.get("n1", "/nodes/status")["voterReconfiguration"]["installedVoters"]


def scale(world, count):
    version = world.get("n1", "/cluster/config")["configVersion"]
    body = {"role": "core", "count": count, "expectedVersion": version}
    assert post(world, "/cluster/scale", body).status == 200


def join(world, *ids):
    for node_id in ids:
        world.admit(host_of(node_id))
        world.start_node(host_of(node_id), node_id)
    world.advance(30)


def host_of(node_id):
    return node_id.rpartition("-")[0]


def owners_view(world, name=ORDERS):
    owner = world.partitions(name)[0]["owner"]
    return world.get(host_of(owner), f"/streams/{name}/0/replicas-local")


def lags(world):
    view = owners_view(world)
    last = view["ownerHeadOffset"] - 1
    return {copy["nodeId"]: last - copy["confirmedOffset"] for copy in view["replicas"]}


def with_orders(size=3):
    world = formed(size)
    world.declare_stream(ORDERS, rate=1)
    world.advance(10)
    return world


# --- admission and seats


@pytest.mark.parametrize(("missing", "code"), [("", None), (CLASS, 69), (SERVICE, 69)])
def test_the_provider_needs_its_class_and_its_service(missing, code):
    world = World()
    options = world.install_adapter("n1")
    world.disks["n1"].files[CONFIG] = '[cloud]\nprovider = "own-hosts"'
    world.disks["n1"].files.pop(f"{ADAPTER}/{missing}", None)
    assert world.start("n1", [*options, *ARGUMENTS], ENVIRON).exit_code == code


@pytest.mark.parametrize(
    ("options", "in_file", "forms"),
    [
        ([], "", True),
        ([], "a,b,c", True),
        ([], "x,y,z", False),
        (["-Daether.cluster.genesis_voters=x,y,z"], "a,b,c", False),
    ],
)
def test_only_genesis_voters_found_a_cluster(options, in_file, forms):
    world = World()
    for host, node_id in (("n1", "a"), ("n2", "b"), ("n3", "c")):
        world.disks[host].files[CONFIG] = f'cluster.genesis_voters = "{in_file}"' if in_file else ""
        world.start(host, [*options, "--node-id=" + node_id, *ARGUMENTS], ENVIRON)
    world.advance(60)
    assert (world.request("n1", "GET", "/health/ready").status == 200) == forms


def test_the_list_of_members_is_read_at_each_question():
    world = formed()
    world.stop("n3")
    world.start_node("n4", "n4-1")
    world.advance(60)
    assert voters(world) == FOUNDERS
    world.admit("n4")
    world.advance(5)
    assert voters(world) == ["n1-1", "n2-1", "n4-1"]


def test_a_silent_voter_keeps_its_seat_until_it_is_dead():
    world = formed()
    world.kill("n3")
    world.start_node("n3", "n3-2")
    world.advance(15)
    assert voters(world) == FOUNDERS
    world.advance(10)
    assert voters(world) == ["n1-1", "n2-1", "n3-2"]


def test_a_lone_joiner_waits_for_the_second():
    world = formed()
    scale(world, 5)
    join(world, "n4-1")
    assert voters(world) == FOUNDERS
    assert world.request("n4", "GET", "/health/ready").status == 200
    join(world, "n5-1")
    assert voters(world) == [*FOUNDERS, "n4-1", "n5-1"]


def test_no_dead_seat_heals_while_seats_are_open():
    world = formed()
    scale(world, 5)
    world.stop("n3")
    join(world, "n3-2")
    assert voters(world) == FOUNDERS
    scale(world, 3)
    assert voters(world) == ["n1-1", "n2-1", "n3-2"]


def test_three_to_seven_is_accepted_but_gives_no_seat():
    world = formed()
    scale(world, 7)
    join(world, "n4-1", "n5-1", "n6-1", "n7-1")
    assert voters(world) == FOUNDERS


def test_a_scale_down_keeps_the_leader_and_the_first_ids():
    world = formed()
    scale(world, 5)
    join(world, "a-1", "n10-1")
    scale(world, 3)
    world.advance(30)
    assert voters(world) == ["a-1", "n1-1", "n10-1"]
    assert (world.exit_code("n2"), world.exit_code("n3")) == (2, 2)


@pytest.mark.parametrize(
    ("count", "version", "status"),
    [(7, 1, 200), (7, 0, 409), (7, 2, 409), (6, 1, 400), (3, 1, 409), (11, 1, 400)],
)
def test_the_refusals_of_a_scale(count, version, status):
    body = {"role": "core", "count": count, "expectedVersion": version}
    assert post(formed(5), "/cluster/scale", body).status == status


def test_auto_heal_stays_off_under_a_new_leader():
    world = formed()
    answer = post(world, "/cluster/topology/auto-heal/disable")
    assert answer.body == {"enabled": False, "previousState": True}
    world.stop("n1")
    world.advance(10)
    assert world.get("n2", "/cluster/topology/auto-heal") == {"enabled": False}


def test_a_departure_leaves_a_mark_that_force_clears():
    world = formed()
    world.stop("n3")
    join(world, "n3-2")
    bodies = [
        {"force": True},
        {"instance": "unknown"},
        *[{"instance": "unknown", "force": True}] * 2,
    ]
    answers = [post(world, "/nodes/unconfirmed/clear/n3-1", body) for body in bodies]
    assert [answer.status for answer in answers] == [400, 409, 200, 404]
    codes = [event["details"].get("code") for event in world.get("n1", "/events")]
    assert codes == ["instance-termination-unconfirmed", "instance-termination-confirmed"]


def test_a_cluster_that_has_just_formed_has_no_events_and_drains_nobody():
    world = World()
    peers = {node_id: host_of(node_id) for node_id in FOUNDERS}
    for node_id, host in peers.items():
        world.start_node(host, node_id, peers)
    world.until(lambda: all(node.runtime == "ACTIVE" for node in world.running.values()))
    for path in ("/api/v1/events", "/api/v1/alerts"):
        answer = world.request("n2", "GET", path)
        assert answer.status == 500
        assert "not yet promoted" in answer.body["detail"]
    assert post(world, "/nodes/drain/n3-1").status == 404
    world.advance(5)
    assert world.get("n2", "/alerts") == {}
    assert post(world, "/nodes/drain/n3-1").status == 200


# --- copies


def test_a_partition_has_three_copies_and_the_system_stream_one_on_each_member():
    world = formed(5, streams=f"{ORDERS}/2")
    world.advance(10)
    identities = [entry["identity"] for entry in world.get("n2", "/ownership/stream")["entries"]]
    assert identities == [f"{ORDERS}:0", f"{ORDERS}:1", f"{SYSTEM_STREAM}:0"]
    streams = world.get("n2", "/streams/hydration")["streams"]
    assert [stream["partitionsDeclared"] for stream in streams] == [2, 1]
    assert len(owners_view(world)["replicas"]) == 3
    assert len(owners_view(world, SYSTEM_STREAM)["replicas"]) == 5


def test_an_idle_owner_serves_only_after_the_first_question():
    world = formed(streams=ORDERS)
    world.advance(60)
    assert not owners_view(world)["servedByOwner"]
    world.advance(1)
    assert owners_view(world)["servedByOwner"]


def test_a_new_copy_takes_time_to_catch_up():
    world = with_orders()
    world.stop("n3")
    world.start_node("n3", "n3-2")
    world.until(lambda: "n3-2" in voters(world))
    assert lags(world)["n3-2"] > 0
    world.advance(5)
    assert lags(world) == {"n1-1": 0, "n2-1": 0, "n3-2": 0}
    assert world.partitions(ORDERS)[0]["lost"] == 0


@pytest.mark.parametrize(("killed", "is_lost"), [(2, False), (3, True)])
def test_records_are_lost_with_the_last_copy(killed, is_lost):
    world = with_orders(7)
    holders = world.partitions(ORDERS)[0]["copies"]
    world.kill(*map(host_of, holders[:killed]))
    world.advance(60)
    (partition,) = world.partitions(ORDERS)
    assert len(partition["copies"]) == 3
    assert bool(partition["lost"]) == is_lost


def test_a_damaged_copy_falls_behind_until_its_member_restarts():
    world = with_orders()
    damaged = world.damage_copy(ORDERS)
    world.advance(19)
    assert lags(world)[damaged] == 0
    world.advance(11)
    world.write_records(ORDERS, 100)
    assert lags(world)[damaged] == 110
    world.stop(host_of(damaged))
    join(world, host_of(damaged) + "-2")
    assert list(lags(world).values()) == [0, 0, 0]
    assert world.partitions(ORDERS)[0]["lost"] == 0


def test_a_damaged_copy_that_becomes_the_owner_costs_the_partition():
    world = with_orders()
    world.damage_copy(ORDERS)
    world.stop(host_of(world.partitions(ORDERS)[0]["owner"]))
    world.advance(60)
    assert not owners_view(world)["servedByOwner"]
    assert world.partitions(ORDERS)[0]["lost"]


def test_two_leaders_of_one_term_do_not_last():
    """As processes, two nodes may elect themselves before they hear of each other."""
    world = World()
    world.form(5)
    for host in ("n3", "n5"):
        node = world.running[host]
        node.state = node.state._replace(leader="n3-1")
    world.switch("n3")
    world.advance(5)
    assert {node.leader for node in world.running.values()} == {"n1-1"}
