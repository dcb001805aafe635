# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Hooks, reboots and the rotation of a key, in this order on one cluster with keepers."""

import json
import re
import time

import pytest
from client import failure
from lab import ROOT, Lab
from support.files.slice_jars import slice_jar
from support.plays.maintenance import BALANCER, CART, SHOP, THREE, Asking, boots, differ, starts

SITE = ROOT / "docs" / "site"
OLD, NEW = (
    {"key": age + "-key-0123456789", "name": age, "role": "ADMIN"} for age in ("old", "new")
)


@pytest.fixture(scope="module")
def shop(tmp_path_factory):
    folder = tmp_path_factory.mktemp("maintenance")
    with Lab("t-patch", [*THREE, BALANCER], folder, time_factor=0.2, formation="ok") as lab:
        lab.variables = {"aether_keeper": True, "aether_graceful": True, "aether_balancer_delay": 0}
        (folder / "shop.toml").write_text(SHOP)
        slice_jar(folder / "cart-1.0.0.jar", CART, routes=[("GET", "/cart", "public")])
        lab.play("site", THREE)
        lab.play("deploy", THREE, "-e", "aether_blueprint=shop.toml")
        yield lab


def tasks(lab, *given):
    (lab.folder / "tasks.yml").write_text(json.dumps(given))
    return "tasks.yml"


def all_are_ready(lab):
    return not any(failure(lab.ips[host] + ":9186", "GET", "/ready") for host in THREE)


def test_health_checks_wait_while_a_keeper_restarts(shop):
    with Asking(shop.ips["n2"] + ":9186", "/ready") as checks:
        shop.pool.exec("n2", "systemctl", "kill", "--signal=KILL", "aether-keeper")
        time.sleep(4)
    assert None in checks.answers and "ConnectionRefusedError" not in checks.answers


def test_bad_hooks_leave_the_members_serving(shop):
    before = starts(shop)
    missing = shop.play("rolling_restart", THREE, ok=False, aether_after_member="none.yml")
    assert "[no_hook]" in missing.text and missing.changes == []
    unknown = tasks(shop, {"no_such_module": {}})
    assert shop.play("rolling_restart", THREE, ok=False, aether_after_member=unknown).changes == []
    failing = tasks(shop, {"fail": {"msg": "no {{ aether_action }} of {{ aether_member }}"}})
    text = shop.play("rolling_restart", THREE, ok=False, aether_before_member=failing).text
    assert "no restart of n2" in text and "no restart of n3" not in text
    assert starts(shop) == before and all_are_ready(shop)


def test_the_manuals_hook_for_nginx(shop):
    page = (SITE / "load-balancers.md").read_text(encoding="utf-8")
    servers = "".join("server %s:8070;\n" % shop.ips[host] for host in THREE)
    script = """apt-get update -qq && apt-get install -qq nginx && cd /etc/nginx
        printf %s "$1" > sites-enabled/default && printf %s "$2" > aether-members.conf
        systemctl restart nginx"""
    config = re.search(r"```nginx\n(.*?)```", page, re.S)[1]
    shop.pool.exec(BALANCER, "sh", "-ec", script, "sh", config, servers)
    (shop.folder / "balancers.ini").write_text("[load_balancers]\n%s\n" % BALANCER)
    hook = str(SITE / "examples" / "nginx_member.yml")
    hooks = {"aether_before_member": hook, "aether_after_member": hook, "others": [BALANCER]}
    before = boots(shop)
    with Asking(shop.ips[BALANCER] + ":80", "/cart") as client:
        words = ("-i", "balancers.ini", "-e", "aether_report_dir=reports")
        shop.play("rolling_reboot", THREE, *words, **hooks)
    assert client.answers == {None} and differ(before, boots(shop)) == THREE
    assert "upstream" not in shop.pool.exec(BALANCER, "cat", "/var/log/nginx/error.log").stdout
    assert shop.pool.exec(BALANCER, "cat", "/etc/nginx/aether-members.conf").stdout == servers
    (report,) = shop.folder.glob("reports/*.json")
    steps = [(step["node"], step["outcome"]) for step in json.loads(report.read_text())["steps"]]
    assert steps == [("n2", "done"), ("n3", "done"), ("n1", "done")]


def test_only_hosts_that_ask_for_it_reboot(shop):
    before, booted = starts(shop), boots(shop)
    shop.pool.exec("n3", "touch", "/run/reboot-required")
    plan = shop.play("rolling_reboot", THREE, "--check", aether_reboot="if_required").text
    assert "1. n3: stop, reboot, start." in plan and "n2: stop" not in plan
    assert starts(shop) == before
    own_tasks = tasks(shop, {"ping": {}})
    patches = {"aether_reboot": "if_required", "aether_maintenance_tasks": own_tasks}
    shop.play("rolling_reboot", THREE, "--limit", "n2,n3", **patches)
    assert (differ(before, starts(shop)), differ(booted, boots(shop))) == (["n2", "n3"], ["n3"])


def test_failed_maintenance_starts_the_member_again(shop):
    before = starts(shop)
    shop.play("rolling_reboot", THREE, ok=False, aether_maintenance_tasks=tasks(shop, {"fail": {}}))
    assert differ(before, starts(shop)) == ["n2"]
    assert all_are_ready(shop) and shop.active("n1") == 3


def test_a_host_that_does_not_come_back_stops_the_play(shop):
    before, no_ssh = starts(shop), tasks(shop, {"command": "systemctl mask ssh ssh.socket"})
    given = {"aether_maintenance_tasks": no_ssh, "aether_reboot_timeout": 5}
    assert "Timed out" in shop.play("rolling_reboot", THREE, ok=False, **given).text
    shop.pool.exec("n2", "sh", "-c", "systemctl unmask ssh ssh.socket; systemctl start ssh")
    shop.play("site", THREE)
    assert differ(before, starts(shop)) == ["n2"]
    assert all_are_ready(shop) and shop.active("n1") == 3


def test_a_key_is_rotated_in_two_steps(shop):
    def play(name, accepted, used, ok=True):
        keys = {"aether_api_keys": accepted, "aether_api_key": used["key"]}
        result = shop.play(name, THREE, ok=ok, monitoring=[BALANCER], aether_graceful=False, **keys)
        assert "key-0123456789" not in result.output and (ok or result.changes == [])
        return result.text

    assert "neither aether_graceful: false" in play("rolling_restart", [OLD], OLD)
    play("monitoring", [OLD], OLD)
    assert "wrong for n1, n2, n3. Set" in play("rolling_restart", [NEW], NEW, ok=False)
    assert "lock out the playbooks" in play("rolling_restart", [NEW], OLD, ok=False)
    play("rolling_restart", [OLD, NEW], OLD)
    assert "lock out the exporter on lb." in play("rolling_restart", [NEW], NEW, ok=False)
    play("monitoring", [NEW], NEW)
    assert "3 of 3 healthy" in play("rolling_restart", [NEW], NEW)
