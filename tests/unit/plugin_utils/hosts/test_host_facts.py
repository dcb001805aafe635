# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What operations get to know of the hosts: from the inventory and from what the hosts showed."""

from __future__ import annotations

import hashlib

from support.files.node_files import SECRET
import pytest
from ansible.errors import AnsibleError
from ansible_collections.pragmatica.aether.plugins.plugin_utils.hosts.facts import (
    for_plan,
    for_preflight,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.hosts.inventory_jar import (
    jar_checksum,
)
from support.files.node_jars import node_jar
from support.hosts.preflight_facts import entry
from support.plays.host_variables import inventory, run

SHOWN = {"active": True, "enabled": True, "release": "0123456789ab", "peers": []}


def test_a_plan_gets_every_host_and_what_it_showed():
    hostvars = {
        "a": {"aether_node_id": "n1", "ansible_host": "10.0.0.1", "aether__host": SHOWN},
        "b": {"aether_node_id": "n2", "aether__host": {"unreachable": True, "msg": "timed out"}},
        "c": {},
    }
    a, b, c = for_plan(inventory(hostvars, in_play=["a", "b"]))
    assert (a["id"], a["host"], a["socket"], a["seen"]) == ("n1", "a", "10.0.0.1:8090", SHOWN)
    assert (b["id"], b["in_play"], b["seen"]) == ("n2", True, {})
    assert (c["id"], c["in_play"], c["seen"]) == ("c", False, {})
    assert not any(h["wanted_release"] for h in (a, b, c))


def test_a_plan_refuses_variables_that_nothing_has_checked():
    hostvars = {"n1": {**SECRET, "aether_graceful": "sometimes", "aether_java_version": "new"}}
    (n1,) = for_plan(inventory(hostvars), check=True)
    assert n1["errors"] == [
        "aether_graceful of n1 is 'sometimes'. Use true or false.",
        "aether_java_version of n1 is 'new'. Use a whole number.",
    ]
    (n1,) = for_plan(inventory({"n1": dict(SECRET, aether_java_version="new", aether__inventory={})}), check=True)
    assert n1["errors"] == []




def test_the_wanted_release_is_the_beginning_of_the_jars_checksum(tmp_path):
    jar = tmp_path / "aether-node.jar"
    node_jar(jar)
    hostvars = {"n1": {"aether_jar": str(jar)}, "n2": {"aether_jar_sha256": "ABCDEF" * 10 + "0123"}, "n3": {}}
    releases = [h["wanted_release"] for h in for_plan(inventory(hostvars))]
    assert releases == [hashlib.sha256(jar.read_bytes()).hexdigest()[:12], "abcdefabcdef", ""]
    missing = {"n1": {"aether_jar": str(tmp_path / "missing.jar")}}
    (n1,) = for_plan(inventory(missing))
    assert "missing.jar' cannot be read on the controller" in n1["errors"][0]


def test_the_jar_must_be_the_one_that_the_inventory_names(tmp_path):
    jar = tmp_path / "aether-node.jar"
    node_jar(jar)
    found = hashlib.sha256(jar.read_bytes()).hexdigest()
    assert jar_checksum(str(jar)) == jar_checksum(str(jar), sha256=found.upper()) == jar_checksum("", "https://example.com/a.jar", found) == found
    with pytest.raises(AnsibleError, match="The sha256 of .* is %s, but aether_jar_sha256 is 00" % found):
        jar_checksum(str(jar), sha256="00")
    for both_or_neither in ((str(jar), "https://example.com/a.jar", found), ("", "", found), ("", "https://example.com/a.jar", found[:12])):
        with pytest.raises(AnsibleError, match="Set (either )?aether_jar"):
            jar_checksum(*both_or_neither)


def test_the_preflight_gets_what_its_role_registered():
    look = dict(clock={"sent": 1}, changed=False, wants={"jar": "", "jar_url": "", "jar_sha256": ""})
    hostvars = {
        "a": {
            "aether__look": look, "aether__probed": {"probes": [1]},
        },
        "b": {
            "aether__look": {"unreachable": True, "msg": "timed out"},
            "ansible_host": "10.0.0.9", "aether_node_id": "n2",
        },
        "c": {},
    }
    a, b, c = for_preflight(inventory(hostvars, in_play=["a", "b"]))
    assert (a["facts"], a["probes"], a["wants"]) == (look, [1], look["wants"])
    assert (b["facts"], b["unreachable"], b["wants"]["address"]) == (None, "timed out", "10.0.0.9")
    assert (a["in_play"], c["in_play"]) == (True, False)
    assert (c["wants"]["id"], c["wants"]["management_port"]) == ("c", 8080)


# --- the actions that give modules what the inventory has -----------------------------------------


def test_every_host_asks_the_ports_of_all():
    looks = {name: entry(name)["facts"] for name in ("n1", "n2")}
    sent = run("_aether_reach_info", {name: {"aether__look": look} for name, look in looks.items()}, mode="probe")
    ports = ("cluster", "gossip", "management")
    asked = [(t["address"], t["name"]) for t in sent["targets"]]
    assert asked == [(address, name) for address in ("10.0.0.1", "10.0.0.2") for name in ports]
    assert {t["method"] for t in sent["targets"]} == {"listener"}


def test_a_module_gets_the_options_of_the_node_from_the_inventory():
    own = {"aether_user": "joe", "aether_service_name": "blue", "aether_cluster_port": "8000"}
    sent = run("_aether_host_info", {"n1": own}, service="green", java="")
    assert sent == {"user": "joe", "service": "green", "java": ""}


def test_the_preflight_names_what_is_wrong_with_a_jar(tmp_path):
    node_jar(tmp_path / "a.jar")
    given = {"aether_jar": str(tmp_path / "a.jar")}
    hosts = {"n1": given, "n2": dict(given, aether_jar_sha256="0" * 64), "n3": {}}
    right, wrong, none = (entry["jar"] for entry in for_preflight(inventory(hosts)))
    assert (right["size"], right["problem"]) == ((tmp_path / "a.jar").stat().st_size, "")
    assert "but aether_jar_sha256 is %s. Use the right file" % ("0" * 64) in wrong["problem"]
    assert (none["size"], none["problem"]) == (0, "")
