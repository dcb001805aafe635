# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The packet filter, as a host outside of the inventory sees it. In this order on one cluster."""

from __future__ import annotations

import pytest
from lab import THREE, Lab
from strangers import CLOSED, OPEN, reached_from

OUTSIDE = "outside"
TABLE = "inet pragmatica_aether"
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
DASHBOARD = "import socket, time; c = socket.create_connection(('n1', 8080)); time.sleep(600)"


@pytest.fixture(scope="module")
def lab(tmp_path_factory):
    with Lab("filter", [*THREE, "n4"], tmp_path_factory.mktemp("filter")) as made:
        made.pool.up([OUTSIDE])
        made.variables["aether_keeper"] = False
        yield made


def seen_from(lab, source, hosts=THREE):
    return [reached_from(lab.pool, source, host) for host in hosts]


def test_no_node_starts_where_the_table_cannot_be_loaded(lab):
    lab.shell("n2", "mount --bind /bin/false /usr/sbin/nft")
    refused = lab.play("site", ok=None)
    lab.shell("n2", "umount /usr/sbin/nft")
    assert refused.code != 0
    assert "on n2, nft has failed" in refused.text, refused.tail()
    assert "aether_firewall: false" in refused.text
    assert not any(map(lab.runs, THREE))


def test_without_the_filter_a_stranger_reaches_every_port(lab):
    lab.play("site", aether_firewall=False)
    assert seen_from(lab, OUTSIDE) == [OPEN] * 3


def test_a_member_with_an_unlisted_address_is_named_and_not_shut_out(lab):
    address = lab.ips["n3"].rpartition(".")[0] + ".200"
    for other in ("n1", "n2"):
        lab.shell(other, f"ip route replace {address} via {lab.ips['n3']}")
    rules = TRANSLATION % {"address": address, "own": lab.ips["n3"]}
    with lab.watched():
        lab.pool.exec("n3", "nft", "-f", "-", input=rules)
        refused = lab.play("site", ok=None)
        lab.shell("n3", "nft delete table ip translation")
    assert refused.code != 0
    assert f"the packets that {address} sends" in refused.text, refused.tail()
    assert "[unlisted_source]" in refused.text
    assert [lab.shell(host, "nft list ruleset") for host in ("n1", "n2")] == ["", ""]


def test_a_running_cluster_gets_the_filter_without_a_restart(lab):
    before = lab.node_ids()
    lab.shell("n2", "ip addr add fd77::2/64 dev eth0 nodad")
    lab.pool.exec(OUTSIDE, "systemd-run", "python3", "-c", DASHBOARD)
    with lab.watched():
        result = lab.play("site")
    assert f"'{lab.pool.ip(OUTSIDE)}'] [shut_out]" in result.text
    assert seen_from(lab, OUTSIDE) == [CLOSED] * 3
    assert "fd77::2" in lab.shell("n1", f"nft list table {TABLE}")
    assert lab.node_ids() == before


@pytest.mark.parametrize("verb", ["start", "reload", "restart", "stop"])
def test_the_service_nftables_does_not_take_the_table_away(lab, verb):
    lab.shell("n1", f"systemctl {verb} nftables")
    assert reached_from(lab.pool, OUTSIDE, "n1") == CLOSED


def test_status_names_a_flushed_table_and_its_advice_repairs_it(lab):
    lab.shell("n1", f"systemctl stop aether-firewall.timer; nft flush chain {TABLE} input")
    status = lab.play("status")
    assert "n1: the packet filter is missing" in status.text, status.tail()
    assert status.commands == [["site"]]
    admitted = [lab.pool.admitted_address(), lab.pool.ip(OUTSIDE)]
    lab.play("site", aether_management_from=admitted)
    assert seen_from(lab, OUTSIDE) == [["application", "management"]] * 3


def test_a_replaced_host_is_a_stranger_when_it_returns(lab):
    members = ["n1", "n2", "n4"]
    given = {"aether_replace": "n3", "aether_confirm_dead": "n3"}
    node_id = "{{ inventory_hostname | replace('n4', 'n3') }}"
    with lab.watched():
        lab.power_off("n3")
        lab.play("replace_node", hosts=members, given=given, aether_node_id=node_id)
        lab.power_on("n3")
        assert lab.node_id("n4").startswith("n3-")
        assert seen_from(lab, "n3", members) == [CLOSED] * 3
        assert lab.is_cluster(members) and not lab.runs("n3")
