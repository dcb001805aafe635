# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What uninstall and aether_purge remove, and from which hosts."""

from __future__ import annotations

import json
import os
import pwd
import re
import shutil
from pathlib import Path
from types import SimpleNamespace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.host.installed import relocation
from ansible_collections.pragmatica.aether.plugins.module_utils.host.system.shared_file import (
    with_lines,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.system.unit import MARK
from ansible_collections.pragmatica.aether.plugins.module_utils.host.uninstall import (
    installation,
    removal,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.uninstall.kept_states import (
    add_states,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving import saved
from ansible_collections.pragmatica.aether.plugins.plugin_utils.hosts.uninstall import (
    uninstall_plan,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.node_files import NodeFiles
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.units import unit
from support.files.node_jars import node_jar
from support.files.stored_states import CART, GREETER, STORED
from support.hosts.installed_hosts import RELEASE, STATE, USER


def test_the_unit_says_where_the_files_are_and_all_of_them_go(host):
    host.install()
    host.write("aether.former")
    host.write("lib/aether/.rolling")  # of the first release
    (host.root / "lib/aether/.m2").mkdir()
    (host.root / "lib/aether/.m2/repository").symlink_to(host.root / "lib/aether/repository")
    host.write("elsewhere/repository/other.jar")
    part = host.node(data_dir=str(host.root / "elsewhere"))
    assert not part.facts["lacks_adapter"]  # a unit with a launcher has the member's name
    shown = ["aether.former", "etc/aether", "lib/aether", "opt/aether", "units/aether.service"]
    assert removal.paths_of(part) == ([str(host.root / path) for path in shown], [])
    removal.remove(host.module, part)
    assert host.files() == ["elsewhere/repository/other.jar"]
    assert not any((host.root / path).exists() for path in shown)
    assert removal.paths_of(host.node()) == ([], [])


def test_what_an_april_build_has_left_goes(host):
    unit = Path(__file__).with_name("april.service").read_text(encoding="utf-8")
    for folder in ("/opt/aether", "/etc/aether", "/var/lib/aether"):
        unit = unit.replace(folder, f"{host.root}{folder}")
    host.write("units/aether.service", unit.replace("=aether\n", f"={USER}\n"))
    node_jar(host.root / "opt/aether" / RELEASE, "1.0.0-alpha")
    (host.root / "opt/aether/current").symlink_to(Path(RELEASE).parent)
    host.write("opt/aether/booting.py")
    host.write("etc/aether/aether.toml", MARK)
    host.write("etc/aether/secrets.env", with_lines("", 'AETHER_API_KEYS="secret"\n'))
    for name in ("drains/n1.json", "repository/a.jar", ".running"):
        host.write(f"var/lib/aether/{name}")
    part = host.node()
    assert (part.facts["node_id"], part.facts["foreign"]) == ("n1", [])
    removal.remove(host.module, part)
    assert host.files() == []


def test_files_lines_and_linked_folders_of_others_stay_and_are_named(host):
    host.install()
    others = [
        "etc/aether/company.pem",
        "opt/aether/releases/mine/a",
        "units/aether.service.d/a.conf",
    ]
    for path in [*others, "home/.m2/a.jar"]:
        host.write(path)
    (host.root / "lib/aether/storage").symlink_to(host.root / "home/.m2")
    host.write("etc/aether/aether.env", with_lines("MINE=1\n", 'OWN="2"\n'))
    part = host.node()
    assert len(removal.paths_of(part)[1]) == 4
    removal.remove(host.module, part)
    assert host.files() == sorted([*others, "etc/aether/aether.env", "home/.m2/a.jar"])
    assert (host.root / "etc/aether/aether.env").read_text() == "MINE=1\n"


def test_a_folder_that_another_cluster_uses_stays(host):
    host.install()
    inner = str(host.root / "lib/aether/storage/second")
    host.install("second", install_dir=host.given()["install_dir"], data_dir=inner)
    part = host.node()
    removal.remove(host.module, part)
    assert "which the service second uses" in part.stays[0]
    assert {"opt/aether/" + RELEASE, "lib/aether/storage/second/used-ids"} < set(host.files())
    assert not (host.root / "etc/aether").exists()


@pytest.mark.parametrize("file", ["units/aether.service", "etc/aether/aether.toml", "lib/aether/a"])
def test_nothing_of_a_node_that_was_installed_by_hand_goes(host, file):
    host.write(file, "by hand")
    host.write("lib/aether/repository/a.jar")
    assert removal.paths_of(host.node())[0] == []


def test_purge_leaves_the_releases_and_uninstall_finds_them_without_the_unit(host):
    host.install()
    removal.purge(host.module)
    assert host.files() == ["opt/aether/launcher/members", "opt/aether/" + RELEASE]
    removal.remove(host.module, host.node())
    assert host.files() == []


@pytest.mark.parametrize(
    ("differs", "unit", "goes"),
    [
        ({}, "", True),
        ({"pw_dir": "/srv/service"}, "", False),
        ({"pw_shell": "/bin/bash"}, "", False),
        ({"pw_uid": 1001}, "", False),
        ({}, "[Service]\nUser=" + USER, False),
    ],
)
def test_only_a_user_goes_that_is_as_the_collection_makes_it(
    host, monkeypatch, differs, unit, goes
):
    host.install()
    host.write("units/backup.service", unit)
    made = {"pw_dir": host.given()["data_dir"], "pw_shell": "/usr/sbin/nologin", "pw_uid": 431}
    monkeypatch.setattr(pwd, "getpwnam", lambda name: SimpleNamespace(**{**made, **differs}))
    part = host.node()
    removal.remove(host.module, part)
    assert ("userdel " + USER in host.commands) is goes
    assert ("the user " + USER in part.stays) is not goes


@pytest.mark.parametrize("second", [False, True])
def test_the_exporter_goes_with_its_files_of_prometheus_unless_another_needs_them(host, second):
    for name in ("exporter", "second")[: 1 + second]:
        given = host.given(name)
        folders = {"aether_monitoring_dir": given["install_dir"], "aether_monitoring_user": USER}
        folders["aether_monitoring_config_dir"] = given["config_dir"]
        text = unit("aether_monitoring/templates/exporter.service.j2", folders)
        host.write("units/%s.service" % name, text)
    for path in ("opt/exporter/aether/a.py", "opt/exporter/aether_exporter.py"):
        host.write(path)
    host.write("etc/exporter/exporter.json", '{"options": {"endpoints": ["n1=http://a:1"]}}')
    host.write("rules.yml", MARK)
    host.write("prometheus.yml", "of the administrator")
    files = [str(host.root / name) for name in ("rules.yml", "prometheus.yml")]
    part = installation.Installation(["exporter"]).exporter("exporter", host.given("x"), files)
    removal.remove(host.module, part)
    assert part.facts == {"endpoints": ["n1=http://a:1"]}
    assert host.files() == ["prometheus.yml", *["rules.yml", "units/second.service"] * second]


def test_saved_states_are_set_aside_until_their_removal_is_asked_for(host):
    other = "states/shop-20261220T181500Z-1/state.json"
    for path in (other, "states/%s/state.json" % STATE, "states/confirmed.json"):
        host.write(path)
    host.write("states/full-restart/former.json")  # has secrets

    def uninstall(remove):
        part = installation.Part("keeper", has_unit=False)
        add_states(installation.Installation([]), part, str(host.root / "states"), "aether", remove)
        removal.remove(host.module, part)
        return host.files()

    assert uninstall(False) == [other, "states/uninstalled/%s/state.json" % STATE]
    assert uninstall(True) == [other] and os.listdir(host.root / "states") == [other.split("/")[1]]


@pytest.mark.skipif(os.geteuid() != 0, reason="needs root, to act for another user")
@pytest.mark.parametrize("adopted", [False, True])
def test_older_files_of_the_user_of_the_node_stay_and_are_named(host, adopted):
    host.install(user="nobody")
    host.write("needrestart/conf.d/aether.conf", MARK)
    others = ["etc/aether/ca.pem", "lib/aether/.ssh/id", "lib/aether/exports/orders.csv"]
    if adopted:
        others += ["default/aether", "aether-before-adopt%s/default/aether" % host.root]
    for path in others:
        host.write(path)
    for path in (host.root / "lib").rglob("*"):
        shutil.chown(path, "nobody")
    part = host.node()
    assert len(removal.paths_of(part)[1]) == 3 and "the user nobody" in part.stays
    assert (str(host.root / "default/aether") in part.stays) is adopted
    removal.remove(host.module, part)
    assert host.files() == sorted(others) and not (host.root / "needrestart").exists()


def test_a_state_that_stays_gets_the_jars_that_only_the_node_had(host):
    before = saved.read(shutil.copytree(STORED / "df76dc8/keeper", host.root / "states" / STATE))
    host.write("repository/org/example/cart/1.0.0/cart-1.0.0.jar", "cart")
    part = installation.Part("keeper", has_unit=False, jars=str(host.root / "repository"))
    assert before.missing_jars == [CART]
    add_states(installation.Installation([]), part, str(host.root / "states"), "aether", False)
    removal.remove(host.module, part)
    shutil.rmtree(host.root / "repository")
    after = saved.read(str(host.root / "states/uninstalled" / STATE))
    assert set(after.jars) == {CART, GREETER} and after.jars[CART].read_text() == "cart"
    assert (after.version, after.left_out) == (before.version, before.left_out)
    assert os.listdir(host.root / "states") == ["uninstalled"]


def test_what_another_folder_user_or_port_leaves_behind_is_named(host):
    def said(**other):
        fixed = {"service": "aether", "keeper_service_name": USER, "state_dir": "/states"}
        given = {**host.given(user="nobody"), **fixed, **other}
        return " ".join(sentence for _variable, sentence in relocation.left_behind(given))

    host.install(user="nobody")
    host.write("etc/aether/aether.env", with_lines("MINE=1\n", 'OWN="2"\n'))
    host.write("etc/aether/aether.toml", NodeFiles({}).configuration.toml)
    assert said() == said(data_dir=host.given()["data_dir"] + "/") == ""
    assert "stay in %s/lib/aether" % host.root in said(data_dir="/new")
    assert "loses the lines" in said(config_dir="/new") and "nobody stays" in said(user="new")
    assert list(relocation.configured_ports("aether").values()) == [8090, 8080, 8070]


# --- from which hosts

PEERS = ["n%d:10.0.0.%d:8090" % (number, number) for number in (1, 2, 3)]
ALL = ["exporter", "keeper", "node"]


def seen(node_id="", peers=PEERS, foreign=(), cluster="aether", endpoints=(), fresh=False):
    part = {"removes": ["/opt/aether"], "stays": [], "changes": True}
    node = {"node_id": node_id, "peers": peers, "foreign": foreign, "active": True}
    node["lacks_adapter"] = fresh
    keeper, exporter = {**part, "cluster": cluster}, {**part, "endpoints": endpoints}
    return {"parts": {"node": {**part, **node}, "keeper": keeper, "exporter": exporter}}


def planned(dead="", left_out=(), **differs):
    looks = {"n1": seen("n1"), "n2": seen("n2-7", fresh=True), "n3": seen("n3"), **differs}
    hostvars = {
        host: {
            "ansible_host": "10.0.0." + host[1],
            "aether__installed": json.loads(json.dumps(look)),
        }
        for host, look in looks.items()
    }
    groups = {"aether_nodes": ["n1", "n2", "n3"]}
    in_play = [host for host in looks if host not in left_out]
    return uninstall_plan(hostvars, groups, "aether_nodes", in_play, "aether", dead)


def test_the_plan_names_hosts_with_the_same_things_together():
    plan = planned()
    assert (plan["msg"], plan["parts"]) == ("", dict.fromkeys(["n1", "n2", "n3"], ALL))
    assert plan["summary"][0] == "This is removed from n1, n2, n3:"


@pytest.mark.parametrize(
    ("differs", "code"),
    [
        ({"n3": {"unreachable": True}}, "unreachable"),
        ({"left_out": ["n2"]}, "left_out"),
        ({"n3": seen("n3", foreign=["/etc/aether/aether.toml"])}, "not_ours"),
        ({"n3": seen("n3-1")}, "id_changed"),
        ({"n3": seen("n4")}, "id_changed"),
        ({"n3": seen("n3", [peer.replace(".0.0.", ".9.9.") for peer in PEERS])}, "other_node"),
        ({"n3": seen("n3", cluster="production")}, "other_node"),
        ({"n1": seen("n1", [*PEERS, "n4:10.0.0.4:8090"])}, "lists"),
        ({"n1": seen("n1", [*PEERS[:2], "n3:10.0.0.9:8090"]), "n3": seen(peers=[])}, "lists"),
    ],
)
def test_the_plan_refuses_to_leave_a_member_or_to_touch_another_cluster(differs, code):
    assert planned(**differs)["msg"].endswith("[%s]" % code)


def test_members_that_are_gone_for_good_are_left_alone():
    first = seen("n1-2", [*PEERS, "n4-2:10.0.0.4:8090"], fresh=True)
    plan = planned("n3,n4", n1=first, n3={"unreachable": True})
    assert (plan["msg"], list(plan["parts"])) == ("", ["n1", "n2"])
    assert "This stays on n3:" in plan["summary"]


@pytest.mark.parametrize("given", ["", "n3", "n4"])
def test_one_option_names_all_members_that_are_gone(given):
    first = seen("n1", [*PEERS, "n4:10.0.0.4:8090"])
    hosts = {"n1": first, "n2": {"unreachable": True}, "n3": {"unreachable": True}}
    (advised,) = set(re.findall(r"aether_confirm_dead=([\w,]+)", planned(given, **hosts)["msg"]))
    assert planned(advised, **hosts)["msg"] == ""


def test_a_monitoring_host_loses_only_an_exporter_of_this_cluster():
    own, other = (seen("x", endpoints=["n1=http://10.0.%d.1:8080" % net]) for net in (0, 9))
    parts = planned(m7=own, m8=other)["parts"]
    assert (parts["m7"], parts["m8"]) == (["exporter"], [])


@pytest.mark.parametrize(
    ("first", "is_gone", "goes"), [(0, False, False), (1, False, False), (1, True, True)]
)
def test_the_exporter_of_a_pair_goes_with_the_last_side(first, is_gone, goes):
    sides = [
        {"group": "aether_nodes", "endpoints": ["n1=http://10.0.0.1:8080"], "is_gone": False},
        {"group": "green", "endpoints": ["g1=http://10.0.0.1:8280"], "is_gone": is_gone},
    ]
    monitor = seen("x", endpoints=sides[first]["endpoints"])
    monitor["parts"]["exporter"]["sides"] = sides
    plan = planned(m7=monitor)
    assert plan["parts"]["m7"] == ["exporter"] * goes
    assert ("  the exporter and its alerts, for green" in plan["summary"]) is not goes


def test_names_that_end_with_a_number_stay_whole():
    peers = [*PEERS, "ams-4:10.0.0.4:8090", "ams-5:10.0.0.5:8090", "n1-2:10.0.0.6:8090"]
    assert "aether_confirm_dead=ams-4,ams-5,n1-2." in planned(n1=seen("n1", peers))["msg"]


def test_storage_stays_where_no_node_has_used_it(host):
    host.install()
    (host.root / "lib/aether/used-ids").unlink()
    host.write("lib/aether/storage/invoices/1.pdf")
    removal.remove(host.module, host.node())
    assert host.files() == ["lib/aether/storage/invoices/1.pdf"]


def test_what_is_older_than_adopt_stays_whatever_its_name(host):
    host.install()
    older = ["lib/aether/java_pid7.hprof", "lib/aether/storage/invoices/1.pdf"]
    for path in [*older, "lib/aether/java_pid8.hprof", "lib/aether/storage/ids/n1-1/state"]:
        host.write(path)
    host.write("aether-before-adopt/older.json", json.dumps({"paths": [str(host.root / older[0])]}))
    removal.remove(host.module, host.node())
    assert host.files() == ["aether-before-adopt/older.json", *older]


def test_nothing_in_a_folder_that_goes_is_said_to_stay(host):
    host.install()
    link = host.root / "lib/aether/.m2/repository"
    link.parent.mkdir()
    link.symlink_to(host.root / "lib/aether/repository")
    host.write("aether-before-adopt/node.json", json.dumps({"repository": str(link)}))
    part = host.node()
    assert str(link.parent) in part.files
    assert str(link) not in part.stays
