# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Members of 1.0.0-rc4 restart, reboot and move on hosts.

tests/unit/module_utils/generations/rc4/test_members_of_rc4.py has the faults.
"""

from __future__ import annotations

import pytest
from client import failure
from lab_rc4 import Rc4Lab

THREE = ["n1", "n2", "n3"]
NEW_SECRET = {"aether_cluster_secret": "another secret of the cluster"}
KEY = "0123456789abcdef"


@pytest.mark.fault("no playbook runs", "a host reboots, and its node returns", play=2, api="rc4")
def test_a_restart_and_a_reboot_cost_no_majority(tmp_path):
    with Rc4Lab("t-seats", THREE, tmp_path) as lab, lab.watched():
        lab.variables["aether_keeper"] = False
        lab.play("site")
        founders = lab.node_ids(THREE)
        lab.play("rolling_restart")
        assert lab.node_ids(THREE).isdisjoint(founders) and lab.is_cluster(THREE)

        before = lab.node_ids(THREE)
        rebooted = lab.node_id("n2")
        lab.pool.kill("n2")
        lab.power_on("n2")
        lab.wait_for_successor("n2", rebooted, THREE)
        assert lab.play("site").changes == []
        assert before - lab.node_ids(THREE) == {rebooted}

        restarted = lab.node_id("n3")
        lab.pool.exec("n3", "systemctl", "restart", "aether")
        lab.wait_for_successor("n3", restarted, THREE)


def test_a_rolling_reboot_costs_no_majority(tmp_path):
    with Rc4Lab("t-reboot", THREE, tmp_path) as lab, lab.watched():
        lab.variables["aether_keeper"] = False
        lab.play("site")
        founders = lab.node_ids(THREE)
        for host in THREE:
            lab.pool.exec(host, "touch", "/run/old")
        lab.play("rolling_reboot")
        for host in THREE:
            lab.pool.exec(host, "test", "!", "-e", "/run/old")
        assert lab.node_ids(THREE).isdisjoint(founders) and lab.is_cluster(THREE)


def test_a_drained_member_stays_down_over_a_reboot(tmp_path):
    def drain(state):
        task = {"pragmatica.aether.aether_drain": {"name": "n2", "state": state}}
        lab.play(lab.play_of([task], "n2"))

    def is_held():
        journal = lab.pool.exec("n2", "journalctl", "--unit=aether", "--lines=3").stdout
        return "a playbook has stopped or drained it" in journal

    with Rc4Lab("t-held", THREE, tmp_path) as lab, lab.watched():
        lab.variables["aether_keeper"] = False
        lab.play("site")
        drain("drained")
        lab.pool.kill("n2")
        lab.power_on("n2")
        lab.wait(is_held, "the launcher to wait")
        assert not lab.runs("n2")
        drain("active")
        assert lab.is_cluster(THREE)


def test_a_graceful_restart_and_the_health_check(tmp_path):
    with Rc4Lab("t-ready", THREE, tmp_path) as lab:
        lab.variables.update(aether_graceful=True, aether_balancer_delay=0)
        lab.play("site")
        lab.release_shop(THREE)
        hook = tmp_path / "is_out.yml"
        hook.write_text("- uri: {url: 'http://127.0.0.1:9186/ready', status_code: 503}")
        lab.play("rolling_restart", THREE, "--limit", "n2", aether_after_member=str(hook))
        assert lab.node_id("n2") == "n2-2"
        lab.pool.exec("n3", "systemctl", "stop", "aether")
        answers = [failure(lab.ips[host] + ":9186", "GET", "/ready") for host in THREE]
        assert answers[:2] == [None, None] and "not running" in answers[2]


def test_members_move_to_other_hosts(tmp_path):
    with Rc4Lab("t-moves", [*THREE, "n4", "n5"], tmp_path) as lab, lab.watched():
        lab.variables["aether_keeper"] = False
        lab.play("site", THREE)

        def move(name, hosts, **more):
            given = {"aether_replace": name, "aether_old_host": name}
            return lab.play("replace_node", hosts, others=[name], given=given, **more)

        refused = move("n1", ["n2", "n3", "n4"], ok=False, **NEW_SECRET)
        assert "[other_secret]" in refused.text and lab.runs("n1"), refused.tail()
        moved = move("n1", ["n2", "n3", "n4"]).text
        assert moved.index("while the old member still serves") < moved.index("Stopping n1 on")
        assert lab.node_id("n4") == "n4-2" and lab.is_cluster(["n2", "n3", "n4"])
        move("n2", ["n3", "n4", "n5"], ids={"n5": "n2"})
        assert lab.node_id("n5").startswith("n2-") and lab.is_cluster(["n3", "n4", "n5"])
        assert not any(lab.runs(host) or lab.enabled(host) for host in ("n1", "n2"))
        assert sorted(lab.admitted("n3")) == ["n2", "n3", "n4"]


@pytest.mark.fault("known beforehand", "the cluster secret is new", play=2, then=4, api="rc4")
def test_a_new_secret_needs_a_full_restart(tmp_path):
    with Rc4Lab("t-secret", THREE, tmp_path) as lab:
        lab.play("site")
        lab.variables.update(NEW_SECRET)
        advice = lab.play("status").text
        assert "aether.full_restart" in advice and "rolling_restart" not in advice
        assert "[other_secret]" in lab.play("rolling_restart", ok=False).text
        role = lab.play_of([{"import_role": {"name": "pragmatica.aether.aether_tls"}}], "n1")
        assert "full_restart writes the new secret itself" in lab.play(role, ok=False).text
        assert [*map(lab.node_id, THREE)] == ["n1-1", "n2-1", "n3-1"]
        lab.play("full_restart")
        assert lab.is_cluster(THREE) and "Needs attention" not in lab.play("status").text


@pytest.mark.fault("the formation", "the management API is open", then=1, api="rc4")
def test_no_node_stays_with_an_open_management_api(tmp_path):
    with Rc4Lab("t-open", THREE, tmp_path) as lab:
        keys = [{"key": KEY, "name": "ops", "role": "ADMIN"}]
        lab.variables.update(aether_keeper=False, aether_api_keys=keys)
        assert "[api_open]" in lab.play("site", ok=False, aether_app_access="public").text
        assert not any(map(lab.runs, THREE))
        lab.play("site")
        before = [*map(lab.node_id, THREE)]
        assert "[api_open]" in lab.play("full_restart", ok=False, aether_app_access="public").text
        assert [*map(lab.node_id, THREE)] == before
