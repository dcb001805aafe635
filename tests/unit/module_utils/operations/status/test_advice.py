# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Every finding of ``status``: cause it, run the command that was printed, and ask again."""

from __future__ import annotations

import ast
import json
import shlex
import subprocess
import sys
import time
from contextlib import closing
from dataclasses import replace
from datetime import datetime, timedelta, timezone
from pathlib import Path
from unittest import mock

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.api import client
from ansible_collections.pragmatica.aether.plugins.module_utils.api.management.rc4_api import (
    rc4 as rc4_api,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.api.tls import tls_trouble
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.standby import (
    ACTIVE,
    STANDBY,
    STOPPED,
    Standby,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster import entries
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.model import Trouble, View
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.remedies import REMEDIES
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.symptoms import SYMPTOMS
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha import node_change
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.dialect.api import (  # noqa: E501
    v1,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.instances import (
    unloading,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.order import (
    lost_majority,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.system import liveness
from ansible_collections.pragmatica.aether.plugins.module_utils.operations import routes, session
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    deploy,
    migrate,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.data import copy_reading
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members import (
    quorum_check,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.plan import (
    plan_info,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.step import (
    arrival,
    drain,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state import state
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status.attention import (
    NO_REMEDY,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.blueprint_files import (
    as_note,
    note_of,
)
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec
from simrc4.free_ports import free_ports
from support.clusters.routed import artifact, blueprint
from support.clusters.subscribers import connect, leave_override, unload_unnoticed
from support.files.slice_jars import slice_jar
from support.hosts.compared_hosts import OLDER, TOML, UNIT, drop_in
from support.plays import advice_on_hosts
from support.plays.advice_cases import Cases
from support.plays.simulated_plays import CART, April, Rc4, Rc4WithDisks

ROOT = Path(__file__).resolve().parents[5]
TOPICS = {"publishers": "cart=messaging.orders", "subscribers": "mail=messaging.orders"}
# Seconds that the product's speed needs, and an accelerated cluster does not.
QUICK = [
    (client, "FIRST_BACK_OFF", 0.03),
    (session, "SECOND_LOOK", 0.05),
    (liveness, "PATIENCE", 0.5),
    (plan_info, "PATIENCE", 1.5),
    (node_change, "GATE_TIMEOUT", 5.0),
    (node_change, "BARE_MAJORITY_TIMEOUT", 0.5),
    (arrival, "OUT_OF_SYNC_AFTER", 0.4),
    (lost_majority, "NEW_LEADER", 0),
    (quorum_check, "GIVEN_UP_AFTER", 0.2),
    (routes, "ANNOUNCED_WITHIN", 0.2),
    (migrate, "FAILED_FOR", 0.2),
]
case = Cases(April)


# --- members that do not answer


@case("down")
@case("down", standby=True)
def stopped(april):
    april.cluster.stop("n3")
    yield


@case("down")
def majority_killed(april):
    yield from killed(april, "n2", "n3")


def killed(april, *names):
    for name in names:
        april.cluster.kill(name)
    others = len(april.names) - len(names) - 1
    april.cluster.wait(lambda: april.cluster.connected("n1") == others, "n1 to notice")
    yield


@case("hanging")
@case("hanging", standby=True)
def follower_frozen(april):
    april.cluster.freeze("n3")
    yield
    april.expected_starts = {"n3"}


@case("hanging")
def leader_hangs_and_stays_connected(april):
    april.cluster.set("n1", hang=True)
    yield
    april.expected_starts = {"n1"}


@case("hanging")
def all_frozen_and_saved(april):
    april.have_saved()
    for name in april.names:
        april.cluster.freeze(name)
    yield


@case("hung")
def all_frozen_and_not_saved(april):
    for name in april.names:
        april.cluster.freeze(name)
    yield
    with pytest.raises(AetherError, match=r"n1, n2, n3: the node hangs.*\[hung\]"):
        april.run("pragmatica.aether.site")
    assert april.cluster.running() == april.names
    for name in april.names:
        april.cluster.kill(name)
    april.run("pragmatica.aether.site")


@case("silent")
def wrong_port(april):
    yield from with_endpoints(april, n3=f"http://127.0.0.1:{free_ports()[1]}")


@case("tls")
def https_to_a_plain_port(april):
    yield from with_endpoints(april, n3=april.cluster.endpoints["n3"].replace("http", "https"))


@case("not_aether")
def port_of_the_application(april):
    port = april.cluster.nodes["n3"].settings.app_port
    yield from with_endpoints(april, n3=f"http://127.0.0.1:{port}")


@case("wrong_id")
def address_of_another_member(april):
    right = april.cluster.endpoints
    yield from with_endpoints(april, n2=right["n3"], n3=right["n2"])


@case("still_alive")
def new_host_while_the_old_one_runs(april):
    april.drift["n3"] = {"active": False, "peers": []}
    yield from with_endpoints(april, n3=f"http://127.0.0.1:{free_ports()[1]}")


def with_endpoints(april, **wrong):
    endpoints = {**april.cluster.endpoints, **wrong}
    april.given["endpoints"] = [f"{member}={place}" for member, place in endpoints.items()]
    yield
    del april.given["endpoints"]


@case("error")
def answers_503(april):
    april.cluster.set("n3", http_503=1e6)
    yield
    with pytest.raises(AetherError, match="its answer cannot be used") as refusal:
        april.run("pragmatica.aether.site")
    assert "firewall" not in refusal.value.message
    april.cluster.set("n3", http_503=0)


@case("unauthorized")
def wrong_key(april):
    yield from answering(april, trouble=Trouble("unauthorized", "The API key is wrong."))


@case("out_of_reach")
def closed_tunnel(april):
    yield from answering(april, trouble=Trouble("out_of_reach", "ssh has ended."))


@case("release")
def other_version(april):
    yield from answering(april, trouble=Trouble("release", "It runs Aether 1.0.0-rc3."))


@case("foreign")
def other_cluster(april):
    yield from answering(april, node_id="x1")


@case("bad_peer_list")
def peers_without_ids(april):
    invented = [f"node-10.0.0.{number}-8090" for number in (1, 2)]
    yield from answering(april, core_nodes=frozenset(["n3", *invented]))


@case("id_changed")
def copy_of_a_member(april):
    members = april.hosts()
    copy = {**members[2], "id": "n4", "host": "copy", "installed_id": "n3"}
    members[2]["installed_id"] = "n3"
    april.hosts = lambda: [*members, copy]
    yield
    del april.hosts


@case("connected_stranger")
def removed_host_is_back(april):
    on_duty = dict.fromkeys([*april.names, "n4"], "ON_DUTY")
    yield from answering(april, peers=frozenset(on_duty), lifecycle=on_duty)


@case("runs_twice")
def second_process(april):
    yield from answering(april, node_id="n2", uptime=9000)


def answering(april, **fields):
    read_view = v1.read_view
    april.distort("n3", **fields)
    yield
    vars(v1)["read_view"] = read_view


# --- members that are not healthy


@case("not_ready")
def never_ready(april):
    restart(april, "n3", never_ready=True)
    yield


@case("no_state")
@case("no_state", standby=True)
def out_of_sync(april):
    restart(april, "n3", out_of_sync_starts=1)
    yield


@case("worker")
def made_a_worker(april):
    restart(april, "n3", never_ready=True)
    april.patches.setitem(v1.TELLS, "workers", ("cluster", lambda *_asked: ["n3"]))
    yield


def restart(april, name, peers=None, **switches):
    april.cluster.stop(name)
    april.cluster.wait_for_quiet()
    april.cluster.start(name, peers, **switches)


@case("keeps_crashing")
def crashed_four_times(april):
    april.drift["n3"] = {"crashes": {"count": 4, "minutes": 30, "log_command": "journalctl"}}
    yield
    del april.drift["n3"]


@case("no_quorum")
def sees_nobody(april):
    april.distort("n3", peers=frozenset(["n3"]))
    yield


@case("no_leader")
def missed_the_election(april):
    april.cluster.set("n3", unled=True)
    yield
    april.expected_starts = {"n3"}


@case("dead_leader", size=5)
def follows_a_dead_member(april):
    april.cluster.stop("n5")
    april.distort("n4", leader="n5")
    yield


@case("two_leaders")
def names_another_leader(april):
    april.distort("n3", leader="n2")
    yield


@case("split_views", size=5)
def lost_connection(april):
    april.cluster.cut(["n4"], ["n5"])
    april.cluster.wait(lambda: april.cluster.connected("n4") == 3, "n4 to drop n5")
    april.cluster.heal()
    yield


@case("not_on_duty")
def stays_joining(april):
    read_view = v1.read_view
    process = april.cluster.nodes["n3"]

    def joining(*asked):
        view = read_view(*asked)
        lifecycle = {**view.lifecycle, "n3": "JOINING"}
        return replace(view, lifecycle=lifecycle) if april.cluster.nodes["n3"] is process else view

    april.patches.setitem(vars(v1), "read_view", joining)
    yield


@case("drained")
def drained_through_the_api(april):
    april.cluster.post("n1", "/api/node/drain/n3")
    yield
    end_the_drains(april)


@case("drained")
def play_ended_after_its_drain(april):
    april.cluster.scale("cart", 3)
    april.task(drain, name="n3", make_room=True)
    yield
    assert f"The drain of n3 has lowered {CART} from 3 to 2" in " ".join(april.status()[1])
    end_the_drains(april)
    assert len(april.cluster.hosts("cart")) == 3


@case("drained")
def step_ended_after_its_drain(april):
    april.cluster.scale("cart", 3)
    april.task(drain, name="n3", make_room=True, hold=False)
    yield
    end_the_drains(april)


@case("drained", size=5)
def two_are_drained(april):
    april.cluster.scale("cart", 5)
    for name in ("n2", "n3"):
        april.task(drain, name=name, make_room=True)
    yield
    end_the_drains(april)
    assert len(april.cluster.hosts("cart")) == 5


@case("drained", size=5)
def drained_while_another_is_down(april):
    april.cluster.scale("cart", 5)
    april.task(drain, name="n3", make_room=True)
    april.cluster.stop("n5")
    yield
    end_the_drains(april)
    assert april.cluster.get("n1", "/api/slices")["slices"][0]["targetInstances"] == 5
    april.run("pragmatica.aether.site")


def end_the_drains(april):
    """Run each task that ``status`` prints."""
    table = april.status()[1]
    assert "rolling_restart" not in " ".join(table)
    for line in table:
        if "pragmatica.aether.aether_drain" in line:
            arguments = shlex.split(line)[-1].split()
            april.task(drain, **dict(argument.split("=") for argument in arguments))


@case("no_majority")
def no_member_leads(april):
    process = april.cluster.nodes["n3"]
    read_view = v1.read_view

    def unled(*asked):
        view = read_view(*asked)
        return replace(view, leader=None) if april.cluster.nodes["n3"] is process else view

    april.patches.setitem(vars(v1), "read_view", unled)
    april.distort("n3", uptime=9000)
    yield


# --- who the members are


@case("lists_differ")
def other_core_max(april):
    april.distort("n3", cluster_size=2)
    yield


@case("not_added")
def two_new_hosts(april):
    for name in ("n4", "n5"):
        april.cluster.add_member(name)
    april.names = april.cluster.ids
    yield


@case("unfinished_removal", size=5)
def removal_interrupted(april):
    removal = {"change": "remove", "remove": ["n4", "n5"], "allow_overload": True}
    steps = april.task(plan_info, hosts=april.hosts(), **removal)["plan"]["steps"]
    april.step(steps[0])
    yield


@case("outdated_node")
def lost_hosts_return_after_a_recovery(april):
    old, recovered = april.names, ["n3", "n4", "n5"]
    for name in old:
        april.cluster.stop(name)
    for name in ("n4", "n5"):
        april.cluster.add_member(name)
    april.cluster.start_all(recovered, recovered)
    april.peers.update(dict.fromkeys(recovered, recovered))
    for name in ("n1", "n2"):
        april.cluster.start(name, old)
    april.names = april.cluster.ids
    yield
    for name in ("n1", "n2"):
        april.cluster.stop(name)


@case("not_added", standby=True)
def new_hosts_in_standby(april):
    yield from two_new_hosts(april)
    with pytest.raises(AetherError, match=r"\[standby\]"):
        april.run("pragmatica.aether.add_node")
    april.names = april.names[:3]


@case("not_in_inventory", size=5)
def inventory_lacks_the_leader(april):
    april.names = april.names[1:4]
    yield
    april.names = april.cluster.ids


def terminate(april, *names):
    """As in a cloud, whose inventory lists only hosts that run."""
    for name in names:
        april.cluster.kill(name)
    april.names = [name for name in april.names if name not in names]
    left = len(april.cluster.running())
    for name in april.cluster.running():
        april.cluster.wait(lambda n=name: april.cluster.connected(n) == left - 1, "the loss")


def add_hosts(april, *names):
    for name in names:
        april.cluster.add_member(name)
    april.names = [*april.names, *names]


def give_old_ids(april, **old_ids):
    """As aether_node_id does. These new hosts have the old addresses."""
    april.names = [old_ids.get(name, name) for name in april.names]
    for name in old_ids.values():
        del april.peers[name]


@case("not_removed")
def new_hosts_lost_during_a_growth(april):
    add_hosts(april, "n4", "n5")
    plan = april.task(plan_info, change="add", hosts=april.hosts(), allow_overload=True)["plan"]
    for step in plan["steps"][:2]:
        april.step(step)
    terminate(april, "n4")
    april.names = april.names[:3]
    yield


@case("not_removed", size=7)
def leader_and_another_terminated(april):
    terminate(april, "n1", "n5")
    yield


@case("not_replaced")
def one_of_three_and_a_new_host(april):
    terminate(april, "n2")
    add_hosts(april, "n4")
    yield
    give_old_ids(april, n4="n2")


@case("not_replaced")
def one_of_three_and_no_new_host_yet(april):
    terminate(april, "n1")
    yield
    add_hosts(april, "n4")
    give_old_ids(april, n4="n1")


@case("not_replaced", size=5)
def one_of_five_and_a_new_host(april):
    terminate(april, "n2")
    add_hosts(april, "n6")
    yield


@case("not_replaced", size=5)
def two_of_five_and_two_new_hosts(april):
    terminate(april, "n2", "n4")
    add_hosts(april, "n6", "n7")
    yield
    give_old_ids(april, n6="n2", n7="n4")


@case("not_replaced", size=5)
def lost_host_is_still_listed(april):
    april.drift["n1"] = {"jar_releases": {"current": {"generation": "alpha", "name": "alpha"}}}
    april.unreachable = {"n2"}
    terminate(april, "n2")
    add_hosts(april, "n6")
    april.names.append("n2")
    yield
    april.names.remove("n2")


@case("not_replaced", size=5)
def two_lost_hosts_are_still_listed(april):
    april.drift["n1"] = {"jar_releases": {"current": {"generation": "alpha", "name": "alpha"}}}
    april.unreachable = {"n2", "n4"}
    terminate(april, "n2", "n4")
    add_hosts(april, "n6", "n7")
    april.names += ["n2", "n4"]
    yield
    del april.names[-2:]
    april.unreachable = set()
    give_old_ids(april, n6="n2", n7="n4")


@case("lost_members")
def two_of_three_terminated(april):
    terminate(april, "n2", "n3")
    yield
    add_hosts(april, "n4", "n5")


@case("lost_hosts", size=7)
def four_of_seven_terminated(april):
    terminate(april, "n4", "n5", "n6", "n7")
    yield


@case("lost_hosts", size=5)
def two_hosts_gone_and_a_node_down(april):
    april.unreachable = {"n4", "n5"}
    april.drift["n3"] = {"jar_releases": {"current": {"generation": "alpha", "name": "alpha"}}}
    yield from killed(april, "n3", "n4", "n5")


@case("lost_for_good")
def two_of_three_hosts_gone(april):
    april.unreachable = {"n2", "n3"}
    yield from killed(april, "n2", "n3")
    april.unreachable = set()
    del april.peers["n2"], april.peers["n3"]  # new hosts


@case("lost_for_good")
def all_stay_apart(april):
    cluster = april.cluster
    cluster.cut(["n1"], ["n2", "n3"])
    cluster.cut(["n2"], ["n3"])
    cluster.wait(lambda: not any(map(cluster.connected, cluster.ids)), "everyone to be alone")
    cluster.heal()
    yield


@case("not_stopped")
def node_of_a_stopped_side(april):
    april.note = Standby(STOPPED, "green")
    for name in ("n2", "n3"):
        april.cluster.stop(name)
    yield
    april.cluster.stop("n1")


# --- slices


@case("removed", slice_fail="pay:1.0")
@case("removed", slice_fail="pay:1.0", standby=True)
@case("does_not_start", slice_retry="pay:1.0")
@case("does_not_start", slice_retry="pay:1.0", standby=True)
def bad_version(april):
    for version in ("1.0.0", "1.1.0"):
        april.put_jar(artifact("pay", version))
    april.cluster.post("n1", "/api/blueprint", blueprint("bank", pay=1))
    yield
    april.file.write_text(blueprint("bank", "1.1.0", pay=1))


@case("removed_but_saved", slice_fail="cart:1.1")
def bad_version_with_keepers(april):
    april.task(state, state="saved", allow=["blueprint"], path=str(april.folder / "saved"))
    april.have_saved()
    april.cluster.post("n1", "/api/blueprint", blueprint("shop", "1.1.0", cart=2))
    april.cluster.wait(lambda: not april.cluster.get("n1", "/api/blueprints"), "the removal")
    yield


@case("given_up")
def activation_lost(april):
    april.cluster.set("n1", lost_activations=1)
    april.cluster.post("n1", "/api/scale", {"artifact": CART, "instances": 3})
    april.cluster.wait_for_entry("cart", "LOADED")
    yield


@case("stale_entry", ghosts=True)
def unloading_on_a_follower(april):
    yield from left_unloading(april, "n2")


@case("stale_entry", ghosts=True)
def unloading_on_the_leader(april):
    yield from left_unloading(april, "n1")


def left_unloading(april, member):
    cluster = april.cluster
    april.patches.setattr("simnode.slices.STUCK", (1e6, 1e6))  # as the state UNLOAD
    april.patches.setattr(entries, "OLD_AFTER", 1.5)
    cluster.post("n1", f"/api/node/drain/{member}")
    assert cluster.wait_for_entry("cart", "UNLOADING") == member
    time.sleep(1)
    cluster.post("n1", f"/api/node/activate/{member}")
    cluster.post("n1", "/api/scale", {"artifact": CART, "instances": 3})
    yield
    april.expected_starts = {member}


@case("no_room")
def more_instances_than_members(april):
    april.cluster.post("n1", "/api/scale", {"artifact": CART, "instances": 5})
    april.cluster.wait_for_count("cart", 3)
    yield


@case("small_heap", heap_mb=96)
def heap_too_small(april):
    yield
    april.cluster.defaults["heap_mb"] = 256  # for the nodes that start from now on


@case("application_fails")
def every_request_gets_an_error(april):
    april.given["check_path"] = "/cart"
    april.cluster.set("n2", app_errors="cart")
    yield
    april.cluster.set("n2", app_errors="")


@case("moving")
def slow_start(april):
    for name in april.names:
        april.cluster.set(name, slice_delay=150.0)
    april.cluster.post("n1", "/api/scale", {"artifact": CART, "instances": 3})
    yield
    april.cluster.wait_for_count("cart", 3)


@case("downgraded")
def rolled_back_version_scaled(april):
    newer = artifact("cart", "1.1.0")
    april.put_jar(newer)
    april.cluster.deploy("shop", "1.1.0", cart=3)
    april.cluster.deploy("shop", cart=3)
    april.cluster.autoscale("n1", newer, 3)
    april.cluster.wait_for_count("cart", 3, "1.1.0")
    yield
    april.file.write_text(blueprint("shop", cart=3))


@case("downgraded")
@case("downgraded", standby=True)
def previous_version_scaled(april):
    april.put_jar(artifact("cart", "1.1.0"))
    april.cluster.deploy("shop", "1.1.0", cart=3)
    april.cluster.autoscale("n1", CART, 3)
    april.cluster.wait_for_count("cart", 3)
    yield
    april.file.write_text(blueprint("shop", "1.1.0", cart=3))


@case("unfinished_deploy")
@case("unfinished_deploy", standby=True)
def killed_deployment(april):
    april.put_jar(artifact("cart", "1.1.0"))
    april.file.write_text(blueprint("shop", "1.1.0", cart=2))
    with pytest.MonkeyPatch.context() as patch, pytest.raises(SystemExit):
        patch.setattr(deploy.Deployer, "judge", lambda *_: sys.exit())
        april.deploy("FILE", allow_standby="true")
    yield


@case("lowered")
def interrupted_drain(april):
    april.cluster.scale("cart", 3)
    april.task(drain, name="n3", make_room=True, hold=False)
    restart(april, "n3")
    yield


@case("lowered")
def held_drain_ended_by_a_reboot(april):
    april.cluster.scale("cart", 3)
    april.task(drain, name="n3", make_room=True)
    restart(april, "n3")
    yield


def write_without_a_minimum(april):
    april.file.write_text(blueprint("shop", cart=2).replace("minAvailable = 1\n", ""))


def deploy_with_the_collection(april):
    """The minimum differs from that of the first deployment, so the cluster keeps this file."""
    april.file.write_text(blueprint("shop", cart=2).replace("minAvailable = 1", "minAvailable = 2"))
    april.deploy(april.file)


@case("fewer_instances", Rc4, size=5)
def inventory_wants_more(plays):
    plays.counts = {"slice_instances": "100%"}
    yield


@case("fewer_instances")
def inventory_wants_more_than_the_file(april):
    deploy_with_the_collection(april)
    yield from inventory_wants_more(april)


@case("unheld_count")
def scaled_up_without_the_collection(april):
    april.counts = {"slice_instances": "80%"}
    write_without_a_minimum(april)
    april.deploy(april.file)
    april.scale_slices(CART, 2)
    april.cluster.scale("cart", 3)
    yield


@case("unknown_minimum")
def deployed_without_the_collection(april):
    april.counts = {"slice_instances": "80%"}
    yield
    april.file.write_text(blueprint("shop", cart=2))


@case("unknown_minimum")
def deployed_without_the_collection_and_a_minimum(april):
    april.counts = {"slice_instances": {"org.example:cart": 2}}
    yield
    write_without_a_minimum(april)


@case("slice_instances")
def misspelled_slice(april):
    deploy_with_the_collection(april)
    april.counts = {"slice_instances": {"org.example:card": 2}}
    yield
    april.counts = {"slice_instances": {"org.example:cart": 2}}


@case("unreadable_drain")
def damaged_note(april):
    note = april.folder / "pragmatica.aether" / "drain-n3.json"
    note.parent.mkdir()
    note.write_text("half a no")
    yield
    note.unlink()


# --- routes and topics


@case("lost_routes")
@case("lost_routes", standby=True)
def routes_erased(april):
    april.cluster.lose_routes()
    yield


@case("open_route", api_keys={"sesame": "ADMIN"})
def public_member_with_a_route_for_admins(april):
    settings = april.cluster.nodes["n2"].settings
    settings.shown["app-http.security_mode"] = "jwt"
    settings.local = april.disks.folders["n2"].path
    books = artifact("books")
    slice_jar(april.jar_on("n2", books), books, routes=[("GET", "/books", "role:admin")])
    april.cluster.deploy("office", books=2)
    yield


@case("security_overrides")
@case("security_overrides", standby=True)
def blueprint_with_security_overrides(april):
    text = blueprint("shop", cart=2)
    stored = as_note(text + '\n[security.overrides]\n"GET /cart" = "authenticated"\n')
    april.cluster.post("n1", "/api/config", {"key": note_of(artifact("shop")), "value": stored})
    yield
    april.file.write_text(text)


@case("shared_route")
@case("shared_route", standby=True)
def second_application_with_one_route(april):
    for name, node in april.cluster.nodes.items():
        node.settings.local = april.disks.folders[name].path
        for version, paths in {"1.0.0": ["/basket", "/cart"], "1.1.0": ["/basket"]}.items():
            basket = artifact("basket", version)
            declared = [("GET", path, "public") for path in paths]
            slice_jar(april.jar_on(name, basket), basket, routes=declared)
    april.cluster.deploy("outlet", basket=3)
    yield
    april.file.write_text(blueprint("outlet", "1.1.0", basket=3))


@case("unsubscribed", **TOPICS)
def subscriber_unloaded(april):
    deploy_subscriber(april, cart=2, mail=3)
    april.cluster.scale("mail", 2)
    yield


@case("unsubscribed", **TOPICS)
def override_left(april):
    deploy_subscriber(april, cart=2, mail=3)
    leave_override(april.cluster, "n2")
    yield


@case("unsubscribed", **TOPICS)
def removal_missed(april):
    deploy_subscriber(april, cart=3, mail=3)
    unload_unnoticed(april.cluster)
    yield


@case("misdirected", **TOPICS)
def publisher_started_under_an_override(april):
    deploy_subscriber(april, cart=2, mail=3)
    for name in april.names:
        leave_override(april.cluster, name)
    april.cluster.scale("cart", 3)
    with connect(april.cluster) as writing:
        writing.observe()
        unloading.remove_left_overrides(writing, april.names)
    yield


def deploy_subscriber(april, **counts):
    april.put_jar(artifact("mail"))
    april.cluster.deploy("shop", **counts)


@case("unread_routes")
def table_fails(april):
    yield from failing_on_n3(april, "member_routes")


@case("unread_subscriptions", **TOPICS)
def events_fail(april):
    deploy_subscriber(april, cart=3, mail=3)
    yield from failing_on_n3(april, "steps")


def failing_on_n3(april, question):
    ask = getattr(v1, question)

    def failing(asking, endpoint):
        if endpoint.name == "n3":
            raise client.EndpointTrouble("error", "It answers with 500.")
        return ask(asking, endpoint)

    april.patches.setitem(vars(v1), question, failing)
    yield
    vars(v1)[question] = ask


# --- keepers and certificates


@case("not_restored")
def emptied(april):
    april.task(state, state="saved", allow=["blueprint"], path=str(april.folder / "saved"))
    for name in april.names:
        april.cluster.kill(name)
    april.cluster.start_all()
    april.have_saved(confirmed_seconds_ago=900)
    yield
    april.have_saved()  # as the keepers say after the restore


@case("node_certificate")
def not_renewed(april):
    process = april.cluster.nodes["n3"]

    def certificate(_client, endpoint):
        is_old = endpoint.name == "n3" and april.cluster.nodes["n3"] is process
        return {"renewal": "FAILED" if is_old else "HEALTHY", "seconds_left": 6 * 86400}

    april.patches.setitem(v1.TELLS, "certificate", ("node", certificate))
    yield


@case("invalid_certificate")
def all_have_expired(april):
    """tests/faults/test_certificates.py has this case with real handshakes."""
    read_view, expired = v1.read_view, list(april.cluster.nodes.values())

    def verifying(asking, endpoint):
        if april.validates and april.cluster.nodes[endpoint.name] in expired:
            secure = replace(endpoint, url="https://node")
            error = tls_trouble(secure, "certificate verify failed: it has expired", 1, False)
            return View(endpoint.url, name=endpoint.name, trouble=error.trouble)
        return read_view(asking, endpoint)

    april.patches.setitem(vars(v1), "read_view", verifying)
    april.expected_starts = set(april.names)
    yield


@case("own_certificate")
def client_certificate_ends(april):
    folder = april.folder / "authority"
    write_certificate(folder / "client", days_left=5)
    use_certificate(april, folder / "client.pem")
    april.authority = lambda: play_authority(folder)
    yield


@case("authority_certificate")
def authority_ends(april):
    write_certificate(april.folder / "ca", days_left=5)
    april.given["ca_path"] = str(april.folder / "ca.pem")
    use_certificate(april, april.folder / "ca.pem")
    yield
    write_certificate(april.folder / "ca", days_left=900)


def use_certificate(april, path):
    """As a client does that speaks HTTPS, which these nodes do not."""
    files = property(lambda _client: (str(path),), lambda _client, _files: None)
    april.patches.setattr(client.Client, "own_files", files, raising=False)


def write_certificate(path, days_left):
    key, now = ec.generate_private_key(ec.SECP256R1()), datetime.now(timezone.utc)
    name = x509.Name.from_rfc4514_string("CN=pragmatica.aether")
    begin, end = now - timedelta(days=360), now + timedelta(days=days_left)
    builder = x509.CertificateBuilder(name, name, key.public_key(), 1, begin, end)
    pem, plain = serialization.Encoding.PEM, serialization.NoEncryption()
    path.parent.mkdir(exist_ok=True)
    path.with_suffix(".pem").write_bytes(builder.sign(key, hashes.SHA256()).public_bytes(pem))
    path.with_suffix(".key").write_bytes(
        key.private_bytes(pem, serialization.PrivateFormat.PKCS8, plain)
    )


def play_authority(folder):
    """The real play: it touches no host."""
    inventory = folder.parent / "inventory.json"
    variables = {"aether_tls_own_ca": str(folder), "ansible_python_interpreter": sys.executable}
    inventory.write_text(json.dumps({"aether_nodes": {"hosts": {"n1": {}}, "vars": variables}}))
    program = Path(sys.executable).with_name("ansible-playbook")
    words = [program, "-i", inventory, "pragmatica.aether.authority"]
    done = subprocess.run(words, stdin=subprocess.DEVNULL, capture_output=True, text=True)
    assert done.returncode == 0, done.stdout + done.stderr


# --- hosts that differ from the inventory


@case("missing_jar")
def jar_deleted(april):
    april.jar_on("n3").unlink()
    yield


@case("other_jar")
def jar_damaged(april):
    april.jar_on("n3").write_bytes(b"half a JAR")
    yield
    april.jar_on("n3").unlink()
    april.run("pragmatica.aether.site")


@case("no_artifact")
def jar_deleted_everywhere(april):
    for name in april.names:
        april.jar_on(name).unlink()
    yield
    april.put_jar(CART)


@case("former_address")
@case("former_address", Rc4)
def one_moved(plays):
    yield from moved(plays, "n3")


@case("former_addresses")
def two_moved(april):
    yield from moved(april, "n2", "n3")


def moved(plays, *names):
    for entry in plays.hosts():
        peers = [
            f"{peer[:2]}:127.0.0.{peer[1]}:1" if peer[:2] in names else peer
            for peer in entry["seen"]["peers"]
        ]
        plays.drift[entry["id"]] = {"peers": peers}
    yield


@case("not_applied")
@case("not_applied", standby=True)
@case("not_applied", Rc4)
def file_edited(plays):
    plays.drift["n2"] = {"changed_since_start": [TOML]}
    yield


@case("newer_release")
def state_of_a_newer_format(april):
    april.drift["n2"] = {"saved_states": {"newest": "/states/aether-7", "format": 99}}
    yield
    with pytest.raises(AetherError, match=r"\[newer_release\]"):
        april.run("pragmatica.aether.site")
    april.drift.clear()


@case("damaged_state")
def damaged_on_every_host(april):
    lost = {"path": str(april.folder / "saved"), "number": "7"}
    april.drift = {name: {"saved_states": {"passed_over": [lost]}} for name in april.names}
    yield
    april.drift.clear()


@case("not_enabled")
def disabled(april):
    april.drift["n2"] = {"enabled": False}
    yield


@case("masked")
def masked(april):
    yield from on_n2(april, masked=["aether-keeper"])


@case("other_release")
def from_a_snapshot(april):
    older = f"/opt/aether/releases/{OLDER}/aether-node.jar"
    april.drift["n3"] = {"release": OLDER, "running_jar": older}
    yield
    april.expected_starts = {"n3"}


@case("overridden")
def drop_in_with_a_command(april):
    yield from on_n2(april, drop_ins=[drop_in("ExecStart")])


@case("other_environment")
def drop_in_with_a_variable(april):
    yield from on_n2(april, drop_ins=[drop_in("Environment", environment=["DEBUG"])])


@case("left_behind")
def port_changed(april):
    yield from on_n2(april, configured_ports={"aether_app_http_port": 1})


@case("disk")
def disk_full(april):
    yield from on_n2(april, machine={"cores": 2, "memory_mb": 2000, "disk_mb": 1})


@case("not_ours", Rc4)
def installed_by_hand(rc4):
    yield from on_n2(rc4, foreign=[UNIT])


def on_n2(plays, **seen):
    plays.drift["n2"] = seen
    yield
    plays.drift.clear()


# --- 1.0.0-rc4


@case("down", Rc4)
@case("down", Rc4, standby=True)
def rebooted(rc4):
    rc4.site.shut_down("n3")
    rc4.world.advance(30)
    yield


@case("hanging", Rc4)
def follower_hangs(rc4):
    rc4.world.switch("n3", hang=True)
    yield


@case("hanging", Rc4)
def leader_hangs(rc4):
    rc4.world.switch(rc4.task(quorum_check)["cluster"]["leader"], hang=True)
    yield


@case("hanging", Rc4)
def all_hang_and_saved(rc4):
    rc4.have_saved()
    for name in rc4.names:
        rc4.world.switch(name, hang=True)
    yield


@case("hung", Rc4)
def all_hang_and_not_saved(rc4):
    for name in rc4.names:
        rc4.world.switch(name, hang=True)
    yield
    with pytest.raises(AetherError, match=r"\[hung\]"):
        rc4.run("pragmatica.aether.site")
    rc4.site.shut_down(*rc4.names)
    rc4.run("pragmatica.aether.site")


@case("halted", Rc4)
def power_cut(rc4):
    rc4.site.shut_down(*rc4.names)
    yield


@case("halting", Rc4)
def majority_rebooted(rc4):
    rc4.site.shut_down("n2", "n3")
    yield


@case("forming", Rc4)
def start_interrupted(rc4):
    rc4.site.shut_down(*rc4.names)
    rc4.site.step(rc4.site.plan()["steps"][0])
    rc4.world.advance(10)
    yield


@case("open_seats", Rc4)
def growth_interrupted(rc4):
    rc4.site.names = [*rc4.names, "n4", "n5"]
    plan = rc4.site.plan("add")
    rc4.site.admit(plan)
    rc4.site.step(plan["steps"][0])
    yield


@case("no_adapter", Rc4)
def installed_without_the_adapter(rc4):
    rc4.drift = {name: {"lacks_adapter": True} for name in rc4.names}
    yield


ENTITIES = {"streams": "entity:orders/2", "stream_rate": 2.0}


@case("copy_missing", Rc4, **ENTITIES)
def holder_of_a_copy_ends(rc4):
    rc4.site.shut_down("n3")
    rc4.world.advance(60)
    yield


@case("copy_damaged", Rc4, **ENTITIES)
def copy_stops_following(rc4):
    rc4.site.damage_a_copy("entity:orders")
    yield


@case("data_not_served", Rc4, streams="entity:orders/16")
def idle_owner_ends(rc4):
    rc4.site.shut_down("n3")
    rc4.world.advance(60)
    with mock.patch.object(copy_reading, "REREAD_PAUSES", ()):  # else the new owner serves in time
        yield


@case("copies_unread", Rc4, **ENTITIES)
def streams_are_not_listed(rc4):
    with mock.patch.object(copy_reading, "DECLARED", "/api/v1/unknown"):
        yield


@case("operator_warning", Rc4)
def leader_lacks_the_backup(rc4):
    leader = rc4.world.running[rc4.site.leader()]
    about = {"subject": "kv-backup", "nodeId": leader.id}
    leader.event("OPERATOR_WARNING", "None.", "CRITICAL", code="backup-config-missing", **about)
    yield
    leader.event("OPERATOR_WARNING", "Over.", "INFO", code="backup-config-restored", **about)


@case("unset_override", Rc4)
def restored_without_a_secret(rc4):
    note = {"key": "aether-unset.shop.password", "value": "true"}
    rc4.world.request("n1", "POST", "/api/v1/config", note)
    yield
    rc4.world.request("n1", "POST", "/api/v1/config", {"key": "shop.password", "value": "word"})


@case("not_added", Rc4)
def two_more_seats(rc4):
    rc4.site.names = [*rc4.names, "n4", "n5"]
    yield


@case("not_in_inventory", Rc4, size=5)
def two_seats_left_the_inventory(rc4):
    everyone, rc4.site.names = rc4.names, rc4.names[2:]
    yield
    rc4.site.names = everyone


@case("not_removed", Rc4, size=5)
def two_seats_terminated(rc4):
    rc4.site.shut_down("n4", "n5")
    rc4.site.names = rc4.names[:3]
    rc4.world.advance(60)
    yield


@case("not_replaced", Rc4)
def seat_terminated_and_a_new_host(rc4):
    rc4.site.shut_down("n2")
    rc4.site.names = ["n1", "n3", "n4"]
    rc4.world.advance(60)
    yield


@case("lost_routes", Rc4, size=5)
def table_forgotten(rc4):
    for name in rc4.names:
        rc4.world.switch(name, forgets_routes=True)
    yield


@case("node_certificate", Rc4)
def certificate_ends(rc4):
    process = rc4.world.running["n3"]

    def certificate(_client, endpoint):
        return {"seconds_left": 86400 * (1 if rc4.world.running[endpoint.name] is process else 7)}

    rc4.patches.setitem(rc4_api.TELLS, "certificate", ("node", certificate))
    yield


@case("other_secret", Rc4)
def secret_changed(rc4):
    rc4.wanted["secret_digest"] = "new"
    rc4.drift = {name: {"secret_digest": "old"} for name in rc4.names}
    yield


@case("other_tls", Rc4)
def tls_switched_off(rc4):
    rc4.drift = {name: {"is_plain": False} for name in rc4.names}
    yield


@case("ports_turn", Rc4)
def without_tls(rc4):
    rc4.drift = {name: {"is_plain": True} for name in rc4.names}
    yield


@case("api_open", Rc4)
def keys_ignored(rc4):
    rc4.wanted["has_keys"] = True
    rc4.world.switch("n2", ignores_keys=True)
    yield


@case("failed_migration", Rc4WithDisks, bad_migration="bad")
def database_refuses(rc4):
    rc4.task(deploy, **rc4.cluster.build("1.0.0"))
    rc4.cluster.refusal(deploy, **rc4.cluster.build("1.1.0", "", "V001__bad.sql"))
    yield
    rc4.cluster.switch_all(bad_migration="")


def findings_when(plays, is_expected):
    """Ask again for some seconds: simulated nodes need a moment, too."""
    deadline = time.monotonic() + 8
    while True:
        found, table = plays.status()
        if is_expected({entry.code for entry in found}):
            return found, table
        assert time.monotonic() < deadline, "\n".join(table)
        time.sleep(0.1)


def with_marks(walked):
    marks = [] if walked.on is Rc4 else [pytest.mark.slow]
    if walked.code == "tls":
        marks.append(pytest.mark.processes)  # a handshake waits by the real clock
    return pytest.param(walked, id=walked.name, marks=marks)


@pytest.mark.retry("an accelerated simulated cluster can miss its moment on a busy machine")
@pytest.mark.parametrize("walked", [with_marks(walked) for walked in case])
def test_the_printed_command_clears_the_finding(walked, tmp_path, monkeypatch):
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    for module, name, seconds in QUICK if walked.on is not Rc4 else ():
        monkeypatch.setattr(module, name, seconds)
    with closing(walked.on(tmp_path, monkeypatch, **walked.options)) as plays:
        plays.note = Standby(STANDBY if walked.standby else ACTIVE, "green")
        steps = walked.steps(plays)
        next(steps)
        found, table = findings_when(plays, lambda codes: walked.code in codes)
        play = next(entry.play for entry in found if entry.code == walked.code)
        assert play.split()[:1] == walked.play.split()[:1]
        printed = f"    ansible-playbook pragmatica.aether.{play}" if play else f"    {NO_REMEDY}"
        has_no_line = walked.code in ("moving", "drained", "left_behind", "masked")
        assert (printed in table) != has_no_line
        next(steps, None)
        if play:
            plays.run(printed)
        findings_when(plays, lambda codes: not codes)
        if plays.expected_starts:
            assert set(plays.started) == plays.expected_starts


def test_every_finding_has_a_case_for_each_of_its_plays():
    walked = {(each.code, each.play) for each in [*case, *advice_on_hosts.case]}
    promised = {(code, play) for code, remedy in REMEDIES.items() for play in remedy if play}
    assert sorted(promised - walked) == []
    assert sorted(REMEDIES.keys() ^ {code for code, _play in walked}) == []


@pytest.mark.lengthy
def test_every_finding_is_in_the_table():
    """One that is missing there would be said to have no remedy."""
    source = ROOT / "plugins" / "module_utils"
    codes = set(SYMPTOMS) - {"state_evidence_none", "would_not_survive", "lost_majority"}
    codes -= {"unconfirmed_majority"}  # status says not_in_inventory
    for path in source.rglob("*.py"):
        makers = {"flagged", "of_nodes", "EndpointTrouble", "Trouble"}
        makers |= {"Finding"} if path.name == "comparison.py" else set()
        for call in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
            if isinstance(call, ast.Call) and getattr(call.func, "id", "") in makers:
                words = [word for word in ast.walk(call.args[0]) if isinstance(word, ast.Constant)]
                codes.update(word.value for word in words)
    assert sorted(codes - REMEDIES.keys()) == ["ignored"], "only keepers ignore a member"
