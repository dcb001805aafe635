# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What runs on a host, compared with the inventory: in status, in a plan, and before a restart."""

from pathlib import Path

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.host import (
    Host,
    read_hosts,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.plan import Want
from ansible_collections.pragmatica.aether.plugins.module_utils.host.installed.relocation import (
    MOVED,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.jars.jar_folder import path_of
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    artifact,
    deploy,
    slice_jars,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.plan import (
    compared_plan,
    comparison,
    ordering,
    plan_info,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.step import node
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.session import Session
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import info
from ansible_collections.pragmatica.aether.plugins.plugin_utils.hosts.facts import for_status
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.wanted_node import (
    wanted_node,
)
from simrc4.world import SECRET
from support.clusters.fakes import host, parameters
from support.clusters.rc4_members import CART, Members
from support.hosts.compared_hosts import OLDER, RELEASE, TOML, UNIT, as_written, drop_in
from support.hosts.disks import run
from support.plays.host_variables import inventory

VARIABLES = {
    "aether_heap": "128m",
    "aether_java_options": ["-Dmotto=100 % of $HOME", "-Dshop.password=4711"],
    "aether_extra_env": {"SHOP_MODE": "live"},
}


class Shop:
    """Three members that run a slice, on hosts that are as a play has left them."""

    def __init__(self, cluster):
        self.cluster = cluster.start_all()
        self.disks = cluster.hosts
        cluster.task(deploy, **cluster.build("1.0.0") | {"check_path": None})
        self.jar = self.file("n1").read_bytes()

    def renew(self):
        self.disks.down = set()
        for name in self.cluster.ids:
            self.file(name).write_bytes(self.jar)
        self.hosts = {i: host(self.cluster, i) for i in self.cluster.ids}
        peers = [entry["peer"] for entry in self.hosts.values()]
        for name, entry in self.hosts.items():
            entry["seen"].update(as_written(name, peers, VARIABLES))
            entry.update(wanted_release=RELEASE, wanted=wanted_node(VARIABLES, name, entry["seen"]))

    def run(self, task, **given):
        return self.cluster.task(task, **given)

    def seen(self, name):
        return self.hosts[name]["seen"]

    def file(self, name):
        return Path(self.disks.folders[name].path, path_of(CART))

    def lose_jar(self):
        for name in self.hosts:
            self.file(name).unlink()

    def status(self):
        return self.run(info, compare=True, hosts=list(self.hosts.values()))

    def attention(self):
        return [(entry["sentence"], entry["play"]) for entry in self.status()["attention"]]

    def plan(self, change, **given):
        known = {"hosts": list(self.hosts.values()), "on_refusal": "report", "allow_overload": True}
        return self.run(plan_info, change=change, **known, **given)["plan"]

    def refusals(self, change, **given):
        return [refusal["code"] for refusal in self.plan(change, **given)["refusals"]]


@pytest.fixture(scope="module")
def three(tmp_path_factory):
    with Members(tmp_path_factory.mktemp("hosts")) as cluster:
        yield Shop(cluster)


@pytest.fixture
def shop(three, monkeypatch):
    monkeypatch.setattr(ordering, "PATIENCE", 0.5)
    three.renew()
    return three


@pytest.mark.lengthy
def test_hosts_that_are_as_the_inventory_says_need_nothing(shop):
    table = "\n".join(shop.status()["table"])
    assert "can lose 1" in table and "attention" not in table and "compared" not in table
    assert shop.plan("start")["summary"] == ["Nothing needs to change."]


# --- installed by hand


@pytest.mark.parametrize("change", ["start", "add", "restart", "upgrade", "full_restart"])
def test_every_plan_refuses_files_of_others(shop, change):
    for name in ("n1", "n3"):
        shop.seen(name)["foreign"] = [UNIT, TOML]
    (refusal,) = shop.plan(change)["refusals"]
    assert refusal["code"] == "not_ours"
    assert refusal["sentence"].startswith("n1, n3: the collection has not written " + UNIT)


def test_status_names_files_of_others_and_nothing_that_follows_from_them(shop):
    shop.lose_jar()
    shop.seen("n2").update(foreign=[UNIT], command=["java", "-Xmx200m"])
    ((sentence, play),) = shop.attention()
    assert sentence.startswith("n2: the collection has not written") and not play


def test_a_node_that_another_service_runs_is_not_ours(shop):
    shop.seen("n2").update(active=False, peers=[], command=[])
    assert shop.refusals("restart") == ["not_ours"]


# --- a new address


def move(shop, name, place):
    """Let all lists of members have another address of this one than the inventory."""
    now = shop.hosts[name]["peer"]
    for entry in shop.hosts.values():
        peers = entry["seen"]["peers"]
        entry["seen"]["peers"] = [f"{name}:{place}" if peer == now else peer for peer in peers]
    shop.hosts[name]["management_port"] = 1  # nobody answers at the former address


def test_only_the_member_at_a_former_address_has_to_restart(shop):
    move(shop, "n3", "127.0.0.1:1")
    text = "n3: the peer list has n3 at an old address, 127.0.0.1:1."
    assert shop.attention() == [(text, "rolling_restart")]


def test_site_names_a_former_port_and_a_restart_ends_it(shop):
    move(shop, "n3", "127.0.0.1:1")
    site, restart = shop.plan("start"), shop.plan("restart")
    assert site["summary"][0] == "No member changes."
    assert site["summary"][1].endswith("Run rolling_restart. [former_address]")
    assert len(restart["steps"]) == 3
    assert "former_address" not in str(restart["summary"])


def test_most_members_at_former_addresses_need_a_full_restart(shop):
    move(shop, "n2", "127.0.0.1:2")
    move(shop, "n3", "127.0.0.1:1")
    assert {play for _sentence, play in shop.attention()} == {"full_restart"}


# --- drop-ins, and changes that no restart has followed


@pytest.mark.lengthy
@pytest.mark.parametrize("found", [drop_in("ExecStart"), drop_in("User", user="root")])
def test_a_drop_in_that_wins_refuses_the_restart_of_its_node(shop, found):
    shop.seen("n2")["drop_ins"] = [found]
    assert shop.refusals("restart") == shop.refusals("full_restart") == ["overridden"]
    assert "n2: /run/a.conf sets %s," % found["sets"] in shop.plan("start")["notes"][0]
    shop.hosts["n2"]["in_play"] = False
    assert len(shop.plan("restart")["steps"]) == 2


def test_other_drop_ins_count_only_if_they_add_to_the_environment(shop):
    shop.seen("n1")["drop_ins"] = [drop_in("LimitNOFILE"), drop_in("User", user="aether")]
    shop.seen("n2")["drop_ins"] = [drop_in("Environment", environment=["DEBUG", "SHOP_MODE"])]
    ((sentence, _play),) = shop.attention()
    assert sentence.startswith("n2: /run/a.conf sets DEBUG in the environment.")
    assert shop.refusals("restart") == []


@pytest.mark.parametrize(
    ("changed", "text"),
    [
        ({"aether_heap": "160m"}, "runs with -Xmx128m, where the inventory has -Xmx160m."),
        ({"aether_config": {"app": {"greet": {"text": "Hi"}}}}, "A restart adds app.greet.text."),
        ({"aether_extra_env": {"SHOP_MODE": "test"}}, "says. A restart changes SHOP_MODE."),
    ],
)
def test_the_inventory_has_changed_since_the_start(shop, changed, text):
    shop.hosts["n2"]["wanted"] = wanted_node({**VARIABLES, **changed}, "n2", shop.seen("n2"))
    sentence, play = shop.attention()[0]
    assert (sentence[:4], play) == ("n2: ", "rolling_restart") and sentence.endswith(text)


@pytest.mark.parametrize("change", ["restart", "full_restart"])
@pytest.mark.parametrize(
    ("lacking", "named"),
    [("aether_extra_env", "removes SHOP_MODE"), ("aether_java_options", "removes -Dshop.password")],
)
def test_a_plan_names_the_settings_that_it_removes(shop, change, lacking, named):
    variables = {name: value for name, value in VARIABLES.items() if name != lacking}
    for name, entry in shop.hosts.items():
        entry["wanted"] = wanted_node(variables, name, entry["seen"])
    plan = shop.plan(change)
    summary = "\n".join(plan["summary"])
    assert not plan["refusals"]
    assert summary.count(named) == 1
    assert "n1, n2, n3: variables of another play" in summary
    assert "4711" not in summary


@pytest.mark.parametrize(
    ("seen", "text"),
    [
        ({"changed_since_start": [TOML]}, TOML + " was written after the node started."),
        ({"release": OLDER}, "the next start changes the build to %s." % OLDER),
        ({"enabled": False}, "the service does not start at boot."),
    ],
)
def test_the_host_has_changed_since_the_start(shop, seen, text):
    shop.seen("n2").update(seen)
    assert shop.attention() == [("n2: " + text, "rolling_restart")]


# --- a host from a snapshot


@pytest.mark.parametrize("link", [OLDER, RELEASE])
def test_the_release_that_runs_counts(shop, link):
    older = "/opt/aether/releases/%s/aether-node.jar" % OLDER
    shop.seen("n3").update(release=link, running_jar=older)
    assert shop.attention()[0][1] == "upgrade"
    upgrade = shop.plan("upgrade")
    assert [step["node"] for step in upgrade["steps"]] == ["n1", "n2", "n3"]
    assert "other_release" not in str(upgrade["notes"])


def test_the_release_of_a_host_that_has_left_is_of_no_concern(shop):
    shop.seen("n3").update(release=OLDER, running_jar="")
    hosts = read_hosts(shop.hosts.values())
    with Session(
        parameters(info, endpoints=shop.cluster.endpoint_list(), cluster_secret=SECRET)
    ) as asking:
        for removed, has_note in ((), True), (["n3"], False):
            want = Want("remove", removed)
            found = compared_plan.drift(asking, asking.look(), want, hosts, (), False)
            assert ("[other_release]" in str(found.remaining)) == has_note


def test_status_names_full_disks_once(shop):
    for name, free in ("n1", 0), ("n2", 5000), ("n3", 12):
        shop.seen(name)["machine"] = {"cores": 2, "memory_mb": 2000, "disk_mb": free}
    ((sentence, _play),) = shop.attention()
    assert sentence.startswith("n1, n3: the disk of aether_data_dir has less than 100 MB free.")


def test_only_what_the_play_leaves_remains_for_its_end(shop):
    shop.file("n2").unlink()
    shop.seen("n3")["enabled"] = False
    plan = shop.plan("start")
    copies, at_boot = plan["notes"]
    assert "This playbook copies it." in copies and plan["remaining"] == [at_boot]


def test_site_copies_a_missing_jar(shop):
    shop.file("n3").unlink()
    assert shop.attention() == [("n3: the host lacks the JAR of %s." % CART, "site")]
    assert shop.plan("start")["copies_jars"]
    assert shop.run(slice_jars, check_mode=True)["changed"] and not shop.file("n3").exists()
    assert shop.run(slice_jars)["msg"] == "JARs were copied to the host of n3."
    assert shop.attention() == [] and not shop.run(slice_jars)["changed"]


def test_a_plan_needs_no_second_visit_for_jars_that_the_first_has_found(shop):
    for name, disk in shop.disks.folders.items():
        shop.seen(name)["slice_jars"] = disk.survey()
    shop.disks.down = {"n2"}
    assert shop.refusals("restart") == []
    shop.seen("n2")["slice_jars"] = {}
    assert shop.refusals("restart") == ["jar_disk"]


def test_a_jar_with_other_content_is_named(shop):
    shop.file("n1").write_bytes(b"half a JAR")
    ((sentence, _play),) = shop.attention()
    assert sentence.startswith("n1: the JAR of %s has another content" % CART)


# --- no restart without the JARs


@pytest.mark.parametrize("check_mode", [False, True])
@pytest.mark.parametrize("change", ["restart", "full_restart"])
def test_a_plan_restarts_no_member_if_a_jar_is_nowhere(shop, change, check_mode):
    shop.lose_jar()
    assert shop.refusals(change, check_mode=check_mode) == ["no_artifact"]
    assert shop.refusals("start") == []


def test_a_jar_on_a_host_that_is_not_reached_is_no_evidence(shop):
    shop.disks.down = {"n2"}
    assert shop.refusals("restart") == ["jar_disk"]


@pytest.mark.lengthy
def test_a_remote_repository_may_have_the_jar(shop):
    shop.lose_jar()
    shop.hosts["n1"]["wanted"]["repositories"] = ["local", "remote:central"]
    assert shop.refusals("restart") == [] and shop.attention() == []


@pytest.mark.parametrize("check_mode", [False, True])
def test_aether_node_by_itself_refuses_too(shop, check_mode):
    shop.lose_jar()
    endpoints, calls = shop.cluster.endpoint_list(), []
    params = parameters(
        node, endpoints=endpoints, cluster_secret=SECRET, name="n2", state="restarted"
    )
    known = {"check_mode": check_mode, "disks": shop.disks, "on_host": lambda *a: calls.append(a)}
    with Session(params, **known) as asking, pytest.raises(AetherError) as error:
        node.run(params, asking)
    assert "[no_artifact]" in error.value.message and calls == []


@pytest.mark.lengthy
def test_a_jar_in_the_clusters_repository_is_copied_before_a_restart(tmp_path):
    with Members(tmp_path) as cluster:
        shop = Shop(cluster)
        shop.renew()
        given = {"artifact": CART, "src": str(shop.file("n1")), "cluster_secret": SECRET}
        run(artifact, cluster, None, **given)
        shop.lose_jar()
        plan = shop.plan("restart")
    assert len(plan["steps"]) == 3 and plan["copies_jars"]


# --- no evidence


def test_status_says_which_hosts_it_has_not_compared(shop):
    shop.seen("n3").update(obstacles=[{"code": "not_root"}], foreign=[TOML])
    assert "The host of n3 was not compared" in "\n".join(shop.status()["table"])
    for entry in shop.hosts.values():
        entry.update(seen={}, not_seen="Permission denied")
    status = shop.status()
    assert "The hosts were not compared with the inventory (Permission denied)." in status["table"]
    assert status["attention"] == []


def test_site_does_not_take_a_wrong_variable_for_an_unchanged_one(shop):
    shop.hosts["n2"].update(errors=["The key does not fit."], wanted={})
    (note,) = shop.plan("start")["remaining"]
    assert note == "n2: not compared with the inventory. The key does not fit. [configuration]"
    hosts = read_hosts(shop.hosts.values())
    assert [host.id for host in hosts if comparison.needs_restart(host, hosts)] == ["n2"]


def test_a_variable_that_cannot_be_used_does_not_end_status():
    seen = {"active": True, **as_written("n1", ["n1:h:1"], {})}
    hosts = {"n1": {"aether__host": seen}, "n2": {"aether__host": seen, "aether_gc": "none"}}
    good, bad = for_status(inventory(hosts))
    assert Host.from_data(good).is_compared and "cannot be used" in bad["not_seen"]


def test_jars_in_the_previous_data_folder_are_not_said_to_be_nowhere(shop):
    shop.lose_jar()
    for name in shop.hosts:
        sentence = MOVED % ("data_dir", "the JARs", "/old", "/new")
        shop.seen(name)["left_behind"] = [["aether_data_dir", sentence]]
    (refusal,) = shop.plan("restart")["refusals"]
    assert "n1, n2, n3: aether_data_dir changes, and the JARs stay in /old" in str(refusal)
    assert "neither" not in f"{refusal} {shop.attention()}"
