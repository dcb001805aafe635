# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A cluster that lacks a member or a host, or whose nodes do not become ready."""

from dataclasses import replace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.rollback import (
    Former,
    plan_rollback,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    blueprint,
    deploy,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state import state
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import info
from ansible_collections.pragmatica.aether.plugins.module_utils.saving import saved
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.state import (
    Kept,
    Part,
    State,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.wanted_counts import (
    with_lowest_counts,
)
from simrc4.world import SECRET
from support.clusters.rc4_members import CART, FiveMembers, Members
from support.hosts.disks import run
from support.plays.rc4_plays import Site

UNCHECKED = {"check_path": None, "min_healthy_time": 0.0}
WITH_DATA = {"streams": "entity:orders/2"}


def failure(function, *arguments, **options):
    with pytest.raises(AetherError) as raised:
        function(*arguments, **options)
    return raised.value


def attention(site):
    hosts = [site.host(name) for name in site.names]
    return site.task(info, hosts=hosts, keeper_port=0)["attention"]


def without(names):
    return f"-e aether_remove={','.join(names)} -e aether_remove_dead=true"


def without_disks(cluster, **options):
    """Run aether_state as a task that does not reach the hosts."""
    return run(state, cluster, None, cluster_secret=SECRET, read_timeout=3.0, **options)


# --- the saved state


@pytest.mark.lengthy
@pytest.mark.usefixtures("quick_outcomes")
def test_a_jar_that_only_the_disks_have_is_no_late_change(tmp_path):
    path = str(tmp_path / "state")
    with Members(tmp_path).start_all() as cluster:
        cluster.task(deploy, **cluster.build("1.0.0") | UNCHECKED)
        cluster.kill("n3")
        cluster.advance(30)
        cluster.task(state, state="saved", path=path)
        assert CART in saved.read(path).jars
        assert without_disks(cluster, state="noted", phase="stopping", path=path)["journal"]
        assert not without_disks(cluster, state="saved", path=path)["changed"]


@pytest.mark.lengthy
@pytest.mark.usefixtures("quick_outcomes")
def test_a_restore_on_a_host_uploads_no_snapshot(tmp_path):
    path = str(tmp_path / "state")
    with Members(tmp_path).start_all() as cluster:
        cluster.task(deploy, **cluster.build("1.0.0-SNAPSHOT") | UNCHECKED)
        cluster.task(state, state="saved", path=path)
        without_disks(cluster.start_all(), path=path, stable_for=0.0)
        assert cluster.active() == {"org.example:cart:1.0.0-SNAPSHOT": 3}


@pytest.mark.lengthy
@pytest.mark.usefixtures("quick_outcomes")
def test_a_count_that_is_capped_while_a_member_is_away_is_saved_as_wanted(tmp_path):
    def saved_count(name):
        cluster.task(state, state="saved", path=str(tmp_path / name))
        return saved.read(str(tmp_path / name)).state.counts[CART]

    with FiveMembers(tmp_path).start_all() as cluster:
        cluster.task(deploy, **cluster.build("1.0.0", "instances = 5\n") | UNCHECKED)
        cluster.task(blueprint, artifact=CART, instances=4, stable_for=0.0)
        assert saved_count("complete") == 4
        cluster.kill("n5")
        cluster.advance(30)
        assert saved_count("one away") == 5


@pytest.mark.parametrize(("count", "minimum", "wanted"), [(2, 2, 3), (4, 5, 5), (4, 3, 4)])
def test_no_count_is_lower_than_aether_takes(count, minimum, wanted):
    shown = State((Kept("org.example:shop:1.0.0", (Part(CART, 5, minimum),)),), {CART: count})
    assert with_lowest_counts(shown).counts == {CART: wanted}


# --- hosts that do not answer


@pytest.mark.lengthy
@pytest.mark.parametrize(
    ("size", "lost", "new", "advice"),
    [
        (3, ["n3"], ["n4"], "add one new host to the cluster's group in the inventory. Then"),
        (3, ["n2", "n3"], ["n4", "n5"], "add 2 new hosts"),
        (5, ["n1"], ["n6"], "or one more member to aether_remove"),
        (5, ["n4", "n5"], [], "To go on without n4, n5, run this command."),
    ],
)
def test_site_and_status_say_how_to_go_on_without_late_hosts(formed, size, lost, new, advice):
    site = formed(size)
    site.shut_down(*site.names)
    site.unreachable = set(lost)
    refusal = failure(site.plan).message
    (finding,) = attention(site)
    for text in (refusal, finding["sentence"]):
        assert "The cluster is down" in text and "three hosts" in text and advice in text
    assert finding["play"] == f"recover {without(lost)}"
    assert f"pragmatica.aether.{finding['play']}" in refusal

    site.names = [*site.names, *new]
    site.play("full_restart", recover=True, remove=lost, remove_dead=True)
    assert site.is_whole() and set(site.names).isdisjoint(lost)


@pytest.mark.lengthy
@pytest.mark.parametrize("change", ["full_restart", "upgrade"])
def test_a_full_restart_names_the_command_that_leaves_out_a_lost_host(formed, change):
    site = formed(**WITH_DATA)
    site.shut_down("n3")
    site.unreachable = {"n3"}
    site.release = "bbbbbbbbbbbb"
    site.world.advance(30)
    assert f"pragmatica.aether.full_restart {without(['n3'])}" in failure(site.plan, change).message

    site.names = [*site.names, "n4"]
    options = {"remove": ["n3"], "remove_dead": True}
    assert "the keyspace orders" in failure(site.plan, "full_restart", **options).message
    options["allow_data_loss"] = True
    assert "the keyspace orders" in site.plan("full_restart", **options)["lost"]
    assert not site.plan("full_restart", check_mode=True, **options)["lost"]
    site.play("full_restart", **options)
    assert site.is_whole() and site.names == ["n1", "n2", "n4"]


@pytest.mark.lengthy
def test_a_full_restart_starts_a_member_that_is_down(formed):
    site = formed()
    site.shut_down("n2")
    site.world.advance(30)
    site.play("full_restart")
    assert site.ids() == ["n1-2", "n2-2", "n3-2"] and site.is_whole()


# --- nodes that do not become ready


def let_new_nodes_get_ready(site):
    site.world.switches = replace(site.world.switches, never_ready=False)


@pytest.mark.lengthy
@pytest.mark.parametrize("ready", [[], ["n1"], ["n1", "n2"]])
def test_the_second_run_restarts_stuck_founders(ready):
    def release_some():
        for name in set(ready).intersection(site.world.running):
            site.world.switch(name, never_ready=False)

    site = Site(never_ready=True)
    site.load = 20.0
    site.on_pause = release_some
    error = failure(site.play)
    assert error.kind == "not_formed" and "network" not in error.message
    assert "dht-admission" in error.message and "20.0 on the 2 cores of n3" in error.message

    site.on_pause = None
    let_new_nodes_get_ready(site)
    site.play()
    assert site.is_whole() and "n3-1" not in site.ids()
    assert ("n1-1" in site.ids()) == (len(ready) == 2)


@pytest.mark.lengthy
def test_founders_that_cannot_meet_are_told_to_check_the_network():
    site = Site()
    site.cut("n3")
    message = failure(site.play).message
    assert "Check the network" in message and "busy" not in message


@pytest.mark.lengthy
def test_young_founders_get_their_time():
    site = Site(never_ready=True)
    plan = site.plan()
    site.admit(plan)
    for step in plan["steps"]:
        site.step({**step, "earlier": []})  # so none waits for the others
    site.world.advance(20)
    assert "[in_between]" in failure(site.plan).message
    site.world.advance(120)
    assert "do not become ready" in attention(site)[0]["sentence"]


# --- the rollback of a full restart


@pytest.mark.lengthy
@pytest.mark.parametrize(("has_launcher", "founders"), [(True, 3), (False, 5)])
def test_a_rollback_has_three_founders_if_the_others_can_join(formed, has_launcher, founders):
    site = formed(5)
    entries = tuple(f"{name}:{name}:8090" for name in site.names)
    noted = {n: Former(n, entries, "", "old", True, 1.0, has_launcher) for n in site.names}
    steps = plan_rollback(noted, site.names, site.ids())
    assert [step.action for step in steps].count("form") == founders

    site.shut_down(*site.names)
    for step in steps:
        site.step(step.as_data(), state="restarted", service={"enabled": True})
    assert site.is_whole()
    plan = site.plan("remove", remove=["n4", "n5"], on_refusal="report")
    assert [refusal["code"] for refusal in plan["refusals"]] == ["below_floor"] * (founders == 5)
