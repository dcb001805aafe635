# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The packet filter, as a host outside of the inventory sees it. The playbooks go through ssh."""

from __future__ import annotations

import json

import pytest
from blue_green import BlueGreen
from lab import Lab
from strangers import CLOSED, OPEN, reached_from

THREE = ["n1", "n2", "n3"]
FIVE = [*THREE, "n4", "n5"]
OUTSIDE = "outside"
TABLE = ("table", "inet", "pragmatica_aether")
ROLES = [f"pragmatica.aether.aether_{role}" for role in ("install", "tls", "roll")]
WITHOUT_PROMETHEUS = {
    "aether_monitoring_prometheus": "files",
    "aether_monitoring_prometheus_service": "",
    "aether_monitoring_promtool": "",
}
# Everything that the host sends to the cluster ports gets an address that the host does not have.
TRANSLATION = """table ip translation {
  chain leaving {
    type filter hook postrouting priority 0;
    oifname "eth0" udp dport { 8090, 8190 } ip saddr set %(address)s
  }
  chain arriving {
    type filter hook prerouting priority -300;
    ip daddr %(address)s ip daddr set %(own)s
  }
}
"""


@pytest.fixture(scope="module")
def pool_lab(tmp_path_factory):
    folder = tmp_path_factory.mktemp("firewall")
    with Lab("filter", [*FIVE, OUTSIDE], folder, time_factor=0.2, formation="ok", seed=1) as made:
        made.pool.add_witness()
        yield made


@pytest.fixture
def lab(pool_lab):
    pool_lab.variables.clear()
    pool_lab.empty()
    return pool_lab


def seen_from(lab, source, hosts):
    return {host: reached_from(lab.pool, source, host) for host in hosts}


def assert_closed(lab, hosts, source=OUTSIDE):
    assert seen_from(lab, source, hosts) == dict.fromkeys(hosts, CLOSED)


def readme_play(lab, roles=ROLES):
    play = {"hosts": "aether_nodes", "become": True, "serial": 1, "roles": roles}
    (lab.folder / "roles.yml").write_text(json.dumps([play]), encoding="utf-8")
    return str(lab.folder / "roles")


def translate(lab, host):
    """Return the address from which the host's cluster packets come from now on."""
    address = lab.ips[host].rpartition(".")[0] + ".200"
    rules = TRANSLATION % {"address": address, "own": lab.ips[host]}
    lab.pool.exec(host, "nft", "-f", "-", input=rules)
    for other in set(FIVE) - {host}:
        lab.pool.exec(other, "ip", "route", "replace", address, "via", lab.ips[host])
    return address


def test_strangers_stay_out_while_the_members_change(lab):
    lab.variables.update(aether_yes=True, aether_graceful=False)
    formed = lab.play("site", THREE)
    assert "gets no connection" not in formed.text
    assert "The requests go through the hosts" in formed.text
    assert_closed(lab, THREE)
    lab.fill(THREE)
    assert lab.play("site", THREE).changed == 0

    assert "[blocked]" not in lab.play("add_node", FIVE, "--check").text
    assert_closed(lab, THREE, source="n4")
    with lab.witness({host: host for host in FIVE}, baseline=THREE, patient=True) as witness:
        lab.play("add_node", FIVE)
        assert_closed(lab, FIVE)
        lab.play("remove_node", FIVE, given={"aether_remove": "n4,n5"})
    lab.judge(witness)
    assert_closed(lab, THREE, source="n5")
    assert "[firewall]" not in lab.play("status", THREE).text

    lab.pool.kill("n3")
    members = ["n1", "n2", "n4"]
    lab.wipe("n4")
    replace = {"aether_replace": "n3", "aether_confirm_dead": "n3"}
    lab.play("replace_node", members, given=replace, ids={"n4": "n3"})
    lab.boot("n3")
    assert_closed(lab, members, source="n3")

    lab.play("uninstall", members, ids={"n4": "n3"})
    for host in members:
        assert lab.pool.exec(host, "nft", "list", "ruleset").stdout == ""
        assert lab.pool.exec(host, "find", "/etc", "-name", "*-firewall*").stdout == ""


def test_a_running_cluster_gets_the_filter_and_keeps_it(lab):
    lab.play("site", THREE, aether_firewall=False)
    starts = [lab.started(host) for host in THREE]
    assert seen_from(lab, OUTSIDE, THREE) == dict.fromkeys(THREE, OPEN)
    lab.pool.exec("n2", "ip", "addr", "add", "fd77::2/64", "dev", "eth0", "nodad")
    dashboard = "import socket, time; c = socket.create_connection(('n1', 8080)); time.sleep(60)"
    lab.pool.exec(OUTSIDE, "systemd-run", "python3", "-c", dashboard)
    plan = lab.play("site", THREE, "--check").text
    assert f"'{lab.ips[OUTSIDE]}'] [shut_out]" in plan
    assert reached_from(lab.pool, OUTSIDE, "n1") == OPEN

    lab.play("site", THREE, "--limit", "n2")
    assert seen_from(lab, OUTSIDE, ["n1", "n2"]) == {"n1": OPEN, "n2": CLOSED}
    lab.play(readme_play(lab), THREE)
    assert_closed(lab, THREE)
    assert "fd77::2" in lab.pool.exec("n1", "nft", "list", *TABLE).stdout

    for verb in ("start", "reload", "restart", "stop"):
        lab.pool.exec("n1", "systemctl", verb, "nftables")
        assert_closed(lab, ["n1"])
    lab.pool.exec("n1", "systemctl", "stop", "aether-firewall.timer")  # it would repair the table
    lab.pool.exec("n1", "nft", "flush", "chain", *TABLE[1:], "input")
    status = lab.play("status", THREE)
    assert "n1: the packet filter is missing" in status.text
    assert status.commands == [["site"]]
    admitted = [lab.pool.admitted_address(), lab.ips[OUTSIDE]]
    lab.play("site", THREE, aether_management_from=admitted)
    assert seen_from(lab, OUTSIDE, THREE) == dict.fromkeys(THREE, ["application", "management"])
    lab.play("site", THREE)
    assert_closed(lab, THREE)
    assert [lab.started(host) for host in THREE] == starts

    lab.pool.exec("n3", "nft", "flush", "ruleset")  # a sandbox host keeps its network
    lab.pool.kill("n3")
    lab.pool.boot("n3")
    lab.wait(lambda: lab.ready("n3"), "n3 to start")
    assert_closed(lab, ["n3"])

    lab.play("site", THREE, aether_firewall=False)
    assert seen_from(lab, OUTSIDE, THREE) == dict.fromkeys(THREE, OPEN)


def test_a_member_with_an_unlisted_address_is_named(lab):
    lab.play("site", THREE, aether_firewall=False)
    address = translate(lab, "n3")
    try:
        with lab.witness({host: host for host in THREE}, patient=True) as witness:
            refused = lab.play("site", THREE, ok=False)
        lab.judge(witness)
        assert f"the packets that {address} sends" in refused.text
        assert "[unlisted_source]" in refused.text
        for host in ("n1", "n2"):
            assert lab.pool.exec(host, "nft", "list", "ruleset").stdout == ""

        lab.empty()
        refused = lab.play("site", THREE, ok=False)
        assert f"n3: Its packets arrive from {address}" in refused.text
    finally:
        lab.pool.exec("n3", "nft", "delete", "table", "ip", "translation")


def test_no_node_starts_where_the_table_cannot_be_loaded(lab):
    lab.pool.exec("n2", "mount", "--bind", "/bin/false", "/usr/sbin/nft")
    try:
        refused = lab.play("site", THREE, ok=False)
    finally:
        lab.pool.exec("n2", "umount", "/usr/sbin/nft")
    assert "on n2, nft has failed" in refused.text, refused.tail(30)
    assert "aether_firewall: false" in refused.text
    assert not any(map(lab.runs, THREE))


def test_a_later_host_of_a_serial_play_installs_nftables(lab):
    lab.pool.exec("n3", "dpkg", "--remove", "nftables")
    lab.play(readme_play(lab), THREE)
    assert_closed(lab, THREE)


def test_the_role_that_only_writes_files_also_loads_the_filter(lab):
    lab.play("site", THREE, aether_firewall=False)
    own_play = readme_play(lab, ["pragmatica.aether.aether_service"])
    lab.play(own_play, THREE)
    assert_closed(lab, THREE)
    assert lab.play(own_play, THREE).changed == 0


def test_two_clusters_with_host_names_admit_their_exporter(lab):
    lab.names = dict(lab.ips)
    with BlueGreen(lab, THREE, THREE) as pair:
        pair.variables["blue"]["aether_address"] = "{{ inventory_hostname }}"
        try:
            for side in ("blue", "green"):
                lab.play("site", THREE, "-e", f"aether_group={side}")
            assert reached_from(lab.pool, OUTSIDE, "n1") == CLOSED
            assert reached_from(lab.pool, OUTSIDE, "n1", offset=200) == CLOSED

            lab.pool.exec(OUTSIDE, "mkdir", "-p", "/etc/prometheus")
            watching = {"monitoring": [OUTSIDE], **WITHOUT_PROMETHEUS}
            lab.play("monitoring", THREE, "--limit", f"localhost,{OUTSIDE}", **watching)
            for offset in (0, 200):
                assert reached_from(lab.pool, OUTSIDE, "n2", offset) == [
                    "application",
                    "management",
                ]
            assert lab.play("site", THREE, "-e", "aether_group=blue", **watching).changed == 0

            lab.play("uninstall", THREE, "-e", "aether_group=green", "-e", "aether_yes=true")
            tables = lab.pool.exec("n1", "nft", "list", "tables").stdout
            assert tables.split() == list(TABLE)
        finally:
            pair.wipe()
