# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Every finding of ``status``: cause it, run the command that was printed, and ask again."""

from __future__ import annotations

import ast
import json
import sys
import time
from contextlib import closing
from dataclasses import replace
from pathlib import Path
from unittest import mock

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.api.client import EndpointTrouble
from ansible_collections.pragmatica.aether.plugins.module_utils.api.management.api import API
from ansible_collections.pragmatica.aether.plugins.module_utils.api.tls import tls_trouble
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.standby import (
    ACTIVE,
    STANDBY,
    STOPPED,
    Standby,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.host import (
    FILTER_MISSING,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.model import Trouble, View
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.remedies import REMEDIES
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.symptoms import SYMPTOMS
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    deploy,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.data import copy_reading
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.data.copy_proofs import (
    CopyProofs,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members import (
    quorum_check,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.plan import (
    ordering,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state import state
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import info
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status.attention import (
    NO_DEAD_END,
    NO_REMEDY,
)
from support.clusters.rc4_members import CART, SHOP
from support.files.slice_jars import slice_jar
from support.hosts.compared_hosts import OLDER, TOML, UNIT, drop_in
from support.plays.advice_cases import Applications, Cases, Nodes
from support.plays.status_results import ARCHIVE, SAVED

ROOT = Path(__file__).resolve().parents[5]
SITE = "pragmatica.aether.site"
ENTITIES = {"streams": "entity:orders/2", "stream_rate": 2.0}
case = Cases()


# --- members that do not answer


@case("down")
@case("down", standby=True)
def rebooted(nodes):
    nodes.site.shut_down("n3")
    nodes.world.advance(30)
    yield


@case("hanging")
@case("hanging", standby=True)
def follower_hangs(nodes):
    nodes.world.switch("n3", hang=True)
    yield
    nodes.run(SITE)
    assert set(nodes.site.touched) == {"n3"}


@case("hanging")
def leader_hangs(nodes):
    nodes.world.switch(nodes.task(quorum_check)["cluster"]["leader"], hang=True)
    yield


@case("hanging")
def all_hang_and_saved(nodes):
    nodes.have_saved()
    for name in nodes.names:
        nodes.world.switch(name, hang=True)
    yield


@case("hung")
def all_hang_and_not_saved(nodes):
    for name in nodes.names:
        nodes.world.switch(name, hang=True)
    yield
    with pytest.raises(AetherError, match=r"\[hung\]"):
        nodes.run(SITE)
    nodes.site.shut_down(*nodes.names)
    nodes.run(SITE)


def answering(nodes, **fields):
    """n3 answers so until people correct the setup."""
    read_view = API.read_view
    nodes.distort("n3", **fields)
    yield
    vars(API)["read_view"] = read_view


@case("silent")
def wrong_port(nodes):
    yield from answering(nodes, trouble=Trouble("down", "no connection."))


@case("tls")
def https_to_a_plain_port(nodes):
    yield from answering(nodes, trouble=Trouble("tls", "It does not speak TLS."))


@case("not_aether")
def port_of_the_application(nodes):
    yield from answering(nodes, trouble=Trouble("not_aether", "It is no node."))


@case("error")
def answers_503(nodes):
    read_view = API.read_view
    nodes.distort("n3", trouble=Trouble("error", "It answers with 503."))
    yield
    with pytest.raises(AetherError, match="Refused") as refusal:
        nodes.run(SITE)
    assert "firewall" not in refusal.value.message
    assert not nodes.site.touched
    vars(API)["read_view"] = read_view


@case("unauthorized")
def wrong_key(nodes):
    yield from answering(nodes, trouble=Trouble("unauthorized", "The API key is wrong."))


@case("out_of_reach")
def closed_tunnel(nodes):
    yield from answering(nodes, trouble=Trouble("out_of_reach", "ssh has ended."))


@case("release")
def other_version(nodes):
    yield from answering(nodes, trouble=Trouble("release", "It runs Aether 1.0.0-rc3."))


@case("foreign")
def other_cluster(nodes):
    yield from answering(nodes, node_id="x1")


@case("runs_twice")
def second_process(nodes):
    yield from answering(nodes, node_id="n2", uptime=9000)


@case("id_changed")
def copy_of_a_member(nodes):
    members = nodes.hosts()
    copy = {**members[2], "id": "n4", "host": "copy", "installed_id": "n3"}
    members[2]["installed_id"] = "n3"
    nodes.hosts = lambda: [*members, copy]
    yield
    del nodes.hosts


@case("wrong_id")
def address_of_another_member(nodes):
    read_view = API.read_view
    nodes.distort("n2", node_id="n3")
    nodes.distort("n3", node_id="n2")
    yield
    vars(API)["read_view"] = read_view


@case("still_alive", needs_hosts=True)
def new_host_while_the_old_one_runs(nodes):
    nodes.drift["n3"] = {"active": False, "peers": []}
    yield from answering(nodes, trouble=Trouble("down", "no connection."))
    nodes.drift.clear()


# --- members that are not healthy


def unhealthy(nodes, **fields):
    """n3 answers so until people stop its service, and run site."""
    assert nodes.site.leader() == "n1"
    nodes.distort("n3", **fields)
    yield
    nodes.site.shut_down("n3")
    nodes.run(SITE)


@case("not_ready")
def never_ready(nodes):
    yield from unhealthy(nodes, ready=False)


@case("no_state")
def out_of_sync(nodes):
    yield from unhealthy(nodes, evidence=())


@case("no_quorum")
def sees_nobody(nodes):
    yield from unhealthy(nodes, peers=frozenset(["n3"]))


@case("no_leader")
def missed_the_election(nodes):
    yield from unhealthy(nodes, leader=None)


@case("dead_leader", size=5)
def follows_a_dead_member(nodes):
    nodes.site.shut_down("n5")
    yield from unhealthy(nodes, leader="n5")


@case("two_leaders")
def names_another_leader(nodes):
    yield from unhealthy(nodes, leader="n2")


@case("deposed")
def believes_that_it_leads(nodes):
    yield from unhealthy(nodes, leader="n3")


@case("split_views", size=5)
def lost_connection(nodes):
    yield from unhealthy(nodes, peers=frozenset(nodes.names[:4]))


@case("not_on_duty")
def drain_does_not_end(nodes):
    yield from unhealthy(nodes, lifecycle={"n1": "ON_DUTY", "n2": "ON_DUTY", "n3": "DRAINING"})


@case("keeps_crashing")
def crashed_four_times(nodes):
    yield from on_n2(nodes, crashes={"count": 4, "minutes": 30, "log_command": "journalctl"})


# --- who the members are


@case("not_added")
def two_more_seats(nodes):
    nodes.site.names = [*nodes.names, "n4", "n5"]
    yield


@case("not_added", standby=True)
def new_hosts_in_standby(nodes):
    yield from two_more_seats(nodes)
    with pytest.raises(AetherError, match=r"\[standby\]"):
        nodes.run("pragmatica.aether.add_node")
    nodes.site.names = nodes.names[:3]


@case("not_in_inventory", size=5)
def two_seats_left_the_inventory(nodes):
    everyone, nodes.site.names = nodes.names, nodes.names[2:]
    yield
    nodes.site.names = everyone


@case("not_removed", size=5)
def two_seats_terminated(nodes):
    nodes.site.shut_down("n4", "n5")
    nodes.site.names = nodes.names[:3]
    nodes.world.advance(60)
    yield


@case("not_replaced")
def seat_terminated_and_a_new_host(nodes):
    nodes.site.shut_down("n2")
    nodes.site.names = ["n1", "n3", "n4"]
    nodes.world.advance(60)
    yield


@case("not_replaced")
def seat_terminated_and_no_new_host_yet(nodes):
    nodes.site.shut_down("n2")
    nodes.site.names = ["n1", "n3"]
    nodes.world.advance(60)
    yield
    assert "To replace n2, first add a new host" in nodes.status()[0][0].sentence
    nodes.site.names.append("n4")


@case("not_replaced", size=5)
def two_seats_terminated_and_a_new_host(nodes):
    nodes.site.shut_down("n4", "n5")
    nodes.site.names = [*nodes.names[:3], "n6"]
    nodes.world.advance(60)
    yield
    advice = nodes.status()[0][0].sentence
    assert "n6 is new and can replace n4" in advice
    assert "first add a host with 'aether_node_id: n5'" in advice
    nodes.site.names = ["n1", "n2", "n3", "n4", "n5"]


@case("lost_hosts", size=5)
def two_hosts_gone_and_all_nodes_down(nodes):
    nodes.site.shut_down(*nodes.names)
    nodes.site.unreachable = {"n4", "n5"}
    yield


@case("not_stopped")
def node_of_a_stopped_side(nodes):
    nodes.note = Standby(STOPPED, "green")
    nodes.site.shut_down("n2", "n3")
    yield
    nodes.site.shut_down("n1")


# --- the cluster as a whole


@case("halted")
def power_cut(nodes):
    nodes.site.shut_down(*nodes.names)
    yield


@case("halting")
def majority_rebooted(nodes):
    nodes.site.shut_down("n2", "n3")
    yield


@case("forming")
def start_interrupted(nodes):
    nodes.site.shut_down(*nodes.names)
    nodes.site.step(nodes.site.plan()["steps"][0])
    nodes.world.advance(10)
    yield


@case("open_seats")
def growth_interrupted(nodes):
    nodes.site.names = [*nodes.names, "n4", "n5"]
    plan = nodes.site.plan("add")
    nodes.site.admit(plan)
    nodes.site.step(plan["steps"][0])
    yield


@case("no_adapter")
def installed_without_the_adapter(nodes):
    nodes.drift = {name: {"lacks_adapter": True} for name in nodes.names}
    yield


@case("copy_missing", **ENTITIES)
def holder_of_a_copy_ends(nodes):
    nodes.site.shut_down("n3")
    nodes.world.advance(60)
    yield


@case("copy_damaged", **ENTITIES)
def copy_stops_following(nodes):
    nodes.site.damage_a_copy("entity:orders")
    yield


@case("log_stopped", **ENTITIES)
def disk_was_full(nodes):
    owner = nodes.world.partitions("entity:orders")[0]["owner"]
    nodes.world.give_log_fault("entity:orders", owner, "stopped")
    yield


@case("leftover_copy", size=5, **ENTITIES)
def owner_no_longer_lists_a_copy(nodes):
    holders = nodes.world.partitions("entity:orders")[0]["copies"]
    nodes.world.give_log_fault("entity:orders", min(set(nodes.site.ids()) - {*holders}), "leftover")
    yield


@case("copy_stuck", **ENTITIES)
def owner_has_deleted_the_next_records(nodes):
    nodes.site.damage_a_copy("entity:orders")  # the only way to keep a simulated copy behind
    owner = nodes.world.partitions("entity:orders")[0]["owner"]
    nodes.world.give_log_fault("entity:orders", owner, "old")
    with mock.patch.object(CopyProofs, "judged", lambda _self, copies, _told: copies):
        yield
        with pytest.raises(AetherError, match=r"\[no_inheritance\]"):  # no keepers run here
            nodes.run(SITE)
        with mock.patch.object(ordering, "data_refusals", return_value=[]):
            nodes.run(SITE)


@case("data_not_served", streams="entity:orders/16")
def idle_owner_ends(nodes):
    nodes.site.shut_down("n3")
    nodes.world.advance(60)
    with mock.patch.object(copy_reading, "REREAD_PAUSES", ()):  # else the new owner serves in time
        yield


@case("copies_unread", **ENTITIES)
def streams_are_not_listed(nodes):
    with mock.patch.object(copy_reading, "DECLARED", "/api/v1/unknown"):
        yield


@case("operator_warning")
def leader_lacks_the_backup(nodes):
    leader = nodes.world.running[nodes.site.leader()]
    about = {"subject": "kv-backup", "nodeId": leader.id}
    leader.event("OPERATOR_WARNING", "None.", "CRITICAL", code="backup-config-missing", **about)
    yield
    leader.event("OPERATOR_WARNING", "Over.", "INFO", code="backup-config-restored", **about)


@case("unset_override")
def restored_without_a_secret(nodes):
    note = {"key": "aether-unset.shop.password", "value": "true"}
    nodes.world.request("n1", "POST", "/api/v1/config", note)
    yield
    nodes.world.request("n1", "POST", "/api/v1/config", {"key": "shop.password", "value": "word"})


# --- slices, their routes and their JARs


def copy_by_hand(apps, version):
    apps.cluster.build(version)
    content = (apps.folder / f"cart-{version}.jar").read_bytes()
    for name in apps.names:
        jar = apps.jar_on(name, f"org.example:cart:{version}")
        jar.parent.mkdir(parents=True, exist_ok=True)
        jar.write_bytes(content)


def lose_the_blueprint(apps):
    """The rollback finds no blueprint with the version that ran."""
    copy_by_hand(apps, "1.1.0")
    apps.cluster.switch_all(slice_fail="1.1.0")
    apps.post("/blueprints", SHOP % ("1.0.0", "1.1.0"))
    apps.cluster.until(lambda: not apps.cluster.blueprints())


@case("removed", Applications)
@case("removed", Applications, standby=True)
def bad_version(apps):
    lose_the_blueprint(apps)
    yield
    apps.release = apps.cluster.build("1.0.0")


@case("removed_but_saved", Applications)
def bad_version_with_keepers(apps):
    apps.task(state, state="saved", path=apps.saved)
    apps.have_saved()
    lose_the_blueprint(apps)
    yield


@case("does_not_start", Applications)
@case("does_not_start", Applications, standby=True)
def further_instances_fail(apps):
    apps.cluster.switch_all(slice_fail="1.0.0")
    apps.scale(4)
    yield
    apps.release = apps.cluster.build("1.1.0")


@case("given_up", replacements_get_slices=False)
def new_process_gets_no_instance(nodes):
    nodes.site.crash("n3")
    nodes.world.advance(200)
    yield
    nodes.world.switch(nodes.site.leader(), replacements_get_slices=True)
    nodes.world.advance(30)


@case("no_room")
def more_instances_than_members(nodes):
    nodes.world.request("n1", "POST", "/api/v1/scale", {"artifact": CART, "instances": 5})
    yield


@case("application_fails", Applications)
def every_request_gets_an_error(apps):
    apps.given["check_path"] = "/cart/count"
    apps.cluster.switch("n2", app_errors="cart")
    yield
    apps.cluster.switch("n2", app_errors="")


@case("moving", Applications)
def slow_start(apps):
    apps.cluster.switch_all(slice_delay=1e6)
    apps.scale(4)
    yield
    apps.cluster.switch_all(slice_delay=0)


@case("downgraded", Applications)
@case("downgraded", Applications, standby=True)
def new_version_throws(apps):
    apps.task(deploy, **apps.cluster.build("1.1.0"))
    apps.cluster.switch_all(app_throws="1.1.0")
    apps.cluster.until(lambda: apps.cluster.active() == {CART: 3})
    yield
    apps.release = apps.cluster.build("1.2.0")


@case("unfinished_deploy", Applications)
@case("unfinished_deploy", Applications, standby=True)
def killed_deployment(apps):
    apps.release = apps.cluster.build("1.1.0")
    with mock.patch.object(deploy.Deployer, "judge", sys.exit), pytest.raises(SystemExit):
        apps.task(deploy, **apps.release)
    yield


@case("fewer_instances", Applications)
def inventory_wants_more(apps):
    apps.given["slice_instances"] = "100%"
    yield


@case("unheld_count", Applications)
def inventory_names_the_present_count(apps):
    apps.given["slice_instances"] = 3
    yield


@case("unknown_minimum", Applications)
def deployed_without_the_collection(apps):
    copy_by_hand(apps, "1.1.0")
    apps.post("/blueprints", SHOP % ("1.1.0", "1.1.0"))
    apps.given["slice_instances"] = 3
    yield
    apps.release = apps.cluster.build("1.1.0")


@case("slice_instances", Applications)
def misspelled_slice(apps):
    apps.given["slice_instances"] = {"org.example:card": 3}
    yield
    apps.given.clear()


@case("failed_migration", Applications, bad_migration="bad")
def database_refuses(apps):
    apps.cluster.refusal(deploy, **apps.cluster.build("1.1.0", "", "V001__bad.sql"))
    yield
    apps.cluster.switch_all(bad_migration="")


@case("lost_routes", size=5)
def table_forgotten(nodes):
    for name in nodes.names:
        nodes.world.switch(name, forgets_routes=True)
    yield


@case("unread_routes")
def table_fails(nodes):
    member_routes = API.member_routes

    def failing(client, endpoint):
        if endpoint.name == "n3":
            raise EndpointTrouble("error", "It answers with 500.")
        return member_routes(client, endpoint)

    with mock.patch.object(API, "member_routes", failing):
        yield


@case("unsubscribed", Applications)
def consumer_lost_with_an_instance(apps):
    release = apps.cluster.build("1.1.0")
    artifact = "org.example:cart:1.1.0"
    consumer = [f"reactive.0.{line}" for line in ("category=stream", "method=on", "config=orders")]
    routes = [("GET", "/cart/count", "public")]
    slice_jar(apps.folder / "cart-1.1.0.jar", artifact, (), routes, more=consumer)
    apps.task(deploy, **release)
    for count in (4, 3):
        apps.post("/scale", {"artifact": artifact, "instances": count})
        apps.cluster.until(lambda count=count: apps.cluster.active() == {artifact: count})
    yield
    apps.play("scale_slices", {"artifact": artifact, "instances": 4})


@case("missing_jar", Applications)
def jar_deleted(apps):
    apps.jar_on("n3").unlink()
    yield


@case("other_jar", Applications)
def jar_damaged(apps):
    apps.jar_on("n3").write_bytes(b"half a JAR")
    yield
    apps.jar_on("n3").unlink()
    apps.run(SITE)


@case("no_artifact", Applications)
def jar_deleted_everywhere(apps):
    for name in apps.names:
        apps.jar_on(name).unlink()
    yield
    apps.task(deploy, **apps.release)


# --- the lock, keepers, saved states and certificates


def on_all_hosts(nodes, **seen):
    nodes.drift = dict.fromkeys(nodes.names, seen)
    yield
    nodes.drift.clear()


@case("stale_lock", needs_hosts=True)
def controller_has_died(nodes):
    lock = {"run": "7f", "doing": "upgrade", "owner": "ops", "since": "noon", "left": 90}
    yield from on_all_hosts(nodes, stale_lock=lock)


@case("interrupted", needs_hosts=True)
def full_restart_has_stopped_all_nodes(nodes):
    nodes.site.shut_down(*nodes.names)
    yield from on_all_hosts(nodes, full_restart="/states/aether-7")
    nodes.run(SITE)


@case("no_keeper", needs_hosts=True)
def keeper_is_silent(nodes):
    nodes.have_saved()
    del nodes.reports["n2"]
    yield
    nodes.have_saved()


@case("not_saved", needs_hosts=True)
def keepers_cannot_write(nodes):
    nodes.have_saved(trouble=True)
    yield
    nodes.have_saved()


@case("not_copied", needs_hosts=True)
def folder_of_the_copies_is_missing(nodes):
    nodes.have_saved()
    nodes.reports["n2"] = replace(nodes.reports["n2"], cannot_copy=True)
    yield
    nodes.have_saved()


def with_archives(nodes, **differs):
    nodes.have_saved(archive={**ARCHIVE, **differs})
    yield
    nodes.have_saved(archive=ARCHIVE)


@case("archive_trouble")
def disk_of_the_archive_is_full(nodes):
    yield from with_archives(nodes, trouble="The disk is full. Free some space.")


@case("archive_behind")
def archive_stands_still(nodes):
    yield from with_archives(nodes, behind_seconds=61)


@case("restart_due")
def writes_fill_the_heaps(nodes):
    growth = {"bytes_per_second": 1e4, "keys_per_second": 0, "keys": 9, "free_heap": 3e8}
    nodes.have_saved(growth=growth)
    assert "the heap of n1 is full in about 3 hours" in " ".join(
        " ".join(nodes.status()[1]).split()
    )
    yield
    nodes.have_saved()  # as the keepers say in a new cluster


@case("not_archived")
def started_by_an_old_collection(nodes):
    yield from with_archives(nodes, needs_restart=True)


@case("not_restored", Applications)
def emptied(apps):
    apps.task(state, state="saved", path=apps.saved)
    apps.cluster.start_all()
    apps.have_saved(confirmed_seconds_ago=900)
    yield
    apps.have_saved()  # as the keepers say after the restore


@case("lost_state", needs_hosts=True)
@case("unwanted_state", needs_hosts=True)
def host_has_a_state_that_the_cluster_lacks(nodes):
    head = {**SAVED, "path": "/states/aether-7", "slices": ["org.example:pay:1.0.0"]}
    report = json.dumps({**SAVED, "heads": [head], "confirmed_seconds_ago": None})
    yield from on_n2(nodes, state_reports={"aether": report})


@case("newer_release")
def state_of_a_newer_format(nodes):
    nodes.drift["n2"] = {"saved_states": {"newest": "/states/aether-7", "format": 99}}
    yield
    with pytest.raises(AetherError, match=r"\[newer_release\]"):
        nodes.run(SITE)
    nodes.drift.clear()


@case("damaged_state")
def damaged_on_every_host(nodes):
    lost = {"path": "/states/aether-7", "number": "7"}
    yield from on_all_hosts(nodes, saved_states={"passed_over": [lost]})


@case("node_certificate")
def certificate_ends(nodes):
    process = nodes.world.running["n3"]

    def certificate(_client, endpoint):
        return {"seconds_left": 86400 * (1 if nodes.world.running[endpoint.name] is process else 7)}

    nodes.patches.setitem(vars(API), "certificate", certificate)
    yield


@case("invalid_certificate")
def all_have_expired(nodes):
    read_view = API.read_view
    expired = list(nodes.world.running.values())

    def verifying(client, endpoint):
        if nodes.validates and nodes.world.running.get(endpoint.name) in expired:
            secure = replace(endpoint, url="https://node")
            error = tls_trouble(secure, "certificate verify failed: it has expired", 1, False)
            return View(endpoint.url, name=endpoint.name, trouble=error.trouble)
        return read_view(client, endpoint)

    nodes.patches.setitem(vars(API), "read_view", verifying)
    yield


def file_ends(**more):
    certificate = {"file": "own.pem", "seconds_left": 86400, "renewal": "DUE", **more}
    with mock.patch.object(info, "_certificates", return_value=[certificate]):
        yield


@case("own_certificate")
def client_certificate_ends(_nodes):
    yield from file_ends()


@case("authority_certificate")
def authority_ends(_nodes):
    yield from file_ends(is_authority=True)


# --- hosts that differ from the inventory


@case("former_address")
def one_moved(nodes):
    nodes.drift["n3"] = {"peers": ["n1:n1:8090", "n2:n2:8090", "n3:previous:8090"]}
    yield


@case("former_addresses")
def two_moved(nodes):
    for name in ("n2", "n3"):
        nodes.drift[name] = {"peers": ["n1:n1:8090", "n2:previous:8090", "n3:earlier:8090"]}
    yield


@case("not_applied")
@case("not_applied", standby=True)
def file_edited(nodes):
    nodes.drift["n2"] = {"changed_since_start": [TOML]}
    yield


@case("not_enabled")
def disabled(nodes):
    nodes.drift["n2"] = {"enabled": False}
    yield


@case("masked")
def masked(nodes):
    yield from on_n2(nodes, masked=["aether-keeper"])


@case("keeper_disabled", needs_hosts=True)
def keeper_disabled(nodes):
    yield from on_n2(nodes, keeper_disabled=True)


@case("firewall", needs_hosts=True)
def filter_flushed(nodes):
    hosts = [{**host, "filter_problem": FILTER_MISSING} for host in nodes.hosts()]
    with mock.patch.object(nodes, "hosts", return_value=hosts):
        yield


@case("other_release")
def from_a_snapshot(nodes):
    nodes.world.unit("n3").release = OLDER
    yield


@case("tls_changed", needs_hosts=True)
def inventory_turns_tls_on(nodes):
    nodes.site.shut_down(*nodes.names)
    nodes.wanted["setting_digests"] = {TOML: {"cluster.tls": "on"}}
    yield from on_all_hosts(nodes, active=True, setting_digests={TOML: {"cluster.tls": "off"}})
    nodes.wanted.clear()
    nodes.run(SITE)


@case("overridden")
def drop_in_with_a_command(nodes):
    yield from on_n2(nodes, drop_ins=[drop_in("ExecStart")])


@case("other_environment")
def drop_in_with_a_variable(nodes):
    yield from on_n2(nodes, drop_ins=[drop_in("Environment", environment=["DEBUG"])])


@case("left_behind")
def port_changed(nodes):
    ports = {"app_http": 8070, "management": 8080, "cluster": 8090, "keeper": 9186}
    nodes.wanted["ports"] = {f"aether_{name}_port": port for name, port in ports.items()}
    yield from on_n2(nodes, configured_ports={"aether_app_http_port": 1})


@case("disk")
def disk_full(nodes):
    yield from on_n2(nodes, machine={"cores": 2, "memory_mb": 2000, "disk_mb": 1})


@case("not_ours")
def installed_by_hand(nodes):
    yield from on_n2(nodes, foreign=[UNIT])


def on_n2(nodes, **seen):
    nodes.drift["n2"] = seen
    yield
    nodes.drift.clear()


@case("other_secret")
def secret_changed(nodes):
    nodes.wanted["secret_digest"] = "new"
    nodes.drift = {name: {"secret_digest": "old"} for name in nodes.names}
    yield


@case("other_tls")
def tls_switched_off(nodes):
    nodes.drift = {name: {"is_plain": False} for name in nodes.names}
    yield


@case("ports_turn")
def without_tls(nodes):
    nodes.drift = {name: {"is_plain": True} for name in nodes.names}
    yield


@case("api_open")
def keys_ignored(nodes):
    nodes.wanted["has_keys"] = True
    nodes.world.switch("n2", ignores_keys=True)
    yield


def findings_when(cluster, is_expected):
    """Ask again for some seconds: simulated nodes need a moment, too."""
    deadline = time.monotonic() + 3
    while True:
        found, table = cluster.status()
        if is_expected({entry.code for entry in found}):
            return found, table
        assert time.monotonic() < deadline, "\n".join(table)
        time.sleep(0.5)


@pytest.mark.lengthy
@pytest.mark.usefixtures("quick_deployments")
@pytest.mark.parametrize("walked", case, ids=lambda walked: walked.name)
def test_the_printed_command_clears_the_finding(walked, tmp_path, monkeypatch):
    with closing(walked.on(tmp_path, monkeypatch, **walked.options)) as cluster:
        cluster.note = Standby(STANDBY if walked.standby else ACTIVE, "green")
        with closing(walked.steps(cluster)) as steps:
            next(steps)
            found, table = findings_when(cluster, lambda codes: walked.code in codes)
            play = next(entry.play for entry in found if entry.code == walked.code)
            assert play.split()[:1] == walked.play.replace("{command}", "full_restart").split()[:1]
            printed = f"ansible-playbook pragmatica.aether.{play}" if play else NO_REMEDY
            assert (f"    {printed}" in table) != (walked.code in NO_DEAD_END)
            next(steps, None)
        if play and not walked.needs_hosts:
            cluster.run(printed)
        findings_when(cluster, lambda codes: not codes)


@pytest.mark.lengthy
def test_status_of_a_halted_cluster_quotes_the_refusal(tmp_path, monkeypatch):
    nodes = Nodes(tmp_path, monkeypatch)
    nodes.have_saved(archive={**ARCHIVE, "refusal": "Only n1 has entity:orders/2."})
    nodes.site.shut_down(*nodes.names)
    (finding,), _table = nodes.status()
    assert finding.code == "halted"
    assert finding.sentence.endswith('The keeper of n1 says: "Only n1 has entity:orders/2."')


def test_every_finding_has_a_case_for_each_of_its_plays():
    walked = {(each.code, each.play) for each in case}
    promised = {(code, play) for code, remedy in REMEDIES.items() for play in remedy if play}
    assert sorted(promised - walked) == []
    assert sorted(REMEDIES.keys() ^ {code for code, _play in walked}) == []


@pytest.mark.lengthy
def test_every_finding_is_in_the_table():
    """One that is missing there would be said to have no remedy."""
    source = ROOT / "plugins" / "module_utils"
    codes = set(SYMPTOMS) - {"state_evidence_none", "would_not_survive", "lost_majority"}
    codes -= {"unconfirmed_majority"}  # status says not_in_inventory
    codes -= {"lists_differ"}  # status names the members that are missing or too many
    for path in source.rglob("*.py"):
        makers = {"flagged", "of_nodes", "EndpointTrouble", "Trouble"}
        makers |= {"Finding"} if path.name == "comparison.py" else set()
        for call in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
            if isinstance(call, ast.Call) and getattr(call.func, "id", "") in makers:
                words = [word for word in ast.walk(call.args[0]) if isinstance(word, ast.Constant)]
                codes.update(word.value for word in words)
    assert sorted(codes - REMEDIES.keys()) == []
