# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Graceful plays behind a real HAProxy with the manual's configuration."""

import json

import balancer
import pytest
from client import failure
from lab import Lab
from support.files.slice_jars import slice_jar
from support.plays.maintenance import CART, SHOP, THREE, Asking, boots, differ, starts

CLOSED_PORT = """table inet f {
  chain i {
    type filter hook input priority 0;
    iif lo accept
    tcp dport 9186 reject with tcp reset
  }
}
"""


@pytest.fixture(scope="module")
def shop(tmp_path_factory):
    folder = tmp_path_factory.mktemp("balancer")
    with Lab("t-checks", THREE, folder, time_factor=0.2, formation="ok") as lab:
        lab.variables = {"aether_keeper": True, "aether_balancer_delay": 1}
        lab.skips_drains = False
        (folder / "shop.toml").write_text(SHOP)
        slice_jar(folder / "cart-1.0.0.jar", CART, routes=[("GET", "/cart", "public")])
        lab.play("site", THREE)
        lab.play("deploy", THREE, "-e", "aether_blueprint=shop.toml")
        yield lab


def haproxy(lab, hosts=THREE):
    return balancer.haproxy([f"{lab.ips[host]}:8070" for host in hosts])


def test_the_mark_outlasts_a_long_hook(shop):
    hook = [
        {"command": "touch -d '10 minutes ago' /opt/aether/maintenance"},
        {"pause": {"seconds": 30}},
        {"shell": "find /opt/aether/maintenance -mmin -1 | grep ."},
    ]
    (shop.folder / "long.yml").write_text(json.dumps(hook))
    shop.play("rolling_restart", THREE, "--limit", "n2", aether_before_member="long.yml")
    assert failure(f"{shop.ips['n2']}:9186", "GET", "/ready") is None


def test_a_port_that_a_reboot_closes_stops_the_play(shop):
    script = 'printf %s "$1" > /etc/nftables.conf; systemctl enable nftables'
    shop.pool.exec("n2", "sh", "-ec", script, "sh", CLOSED_PORT)
    before = boots(shop)
    with haproxy(shop) as address, Asking(address, "/cart") as client:
        for _attempt in range(2):
            assert "[not_in_balancer]" in shop.play("rolling_reboot", THREE, ok=False).text
            assert differ(before, boots(shop)) == ["n2"]
        shop.pool.exec("n2", "systemctl", "disable", "--now", "nftables")
        text = shop.play("rolling_reboot", THREE, "--limit", "n2").text
    assert "Health checks come from" in text
    assert client.answers == {None}


def test_the_next_member_waits_for_a_slow_balancer(shop, monkeypatch):
    """It has only these two, so requests fail if both are out. It does not report its state."""
    config = balancer.CONFIG.read_text().replace("http-check send-state", "")
    slow = shop.folder / "slow.cfg"
    slow.write_text(config.replace("inter 1s fall 2 rise 2", "inter 5s fall 2 rise 5"))
    monkeypatch.setattr(balancer, "CONFIG", slow)
    before = starts(shop)
    with haproxy(shop, ["n2", "n3"]) as address, Asking(address, "/cart") as client:
        shop.play("rolling_restart", THREE, "--limit", "n2,n3", aether_balancer_delay=12)
    assert differ(before, starts(shop)) == ["n2", "n3"]
    assert client.answers == {None}


def test_no_member_stops_while_the_weights_leave_only_one(shop):
    servers = [f"{shop.ips[host]}:8070 weight {int(host == 'n2')}" for host in THREE]
    before = starts(shop)
    with balancer.haproxy(servers):
        for options in (["--check"], []):
            refused = shop.play("rolling_restart", THREE, *options, ok=False)
            assert "uses only one server" in refused.text
    assert differ(before, starts(shop)) == []
