# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Nodes crash, hosts reboot and playbooks are killed, in this order on one cluster."""

from __future__ import annotations

import time

import pytest
from client import failure
from lab import KEEPER, LOCK, THREE, Lab
from playbook_runs import kill
from readme import save_play
from simrc4.settings import derived_key
from strangers import CLOSED, reached_from

OUTSIDE = "outside"
PRINTING_LEADER = """
void main(String[] lines) {
    new OwnHosts();
    System.out.println(String.join("\\n", lines));
}
"""
BREAK_LOCK = f"""sed -i 's|"run": "[^"]*"|"run": "elsewhere/1/2/3"|' {LOCK}"""


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    with Lab("launcher", THREE, tmp_path_factory.mktemp("launcher")) as made:
        made.pool.up([OUTSIDE])
        made.play("site")
        made.deploy_shop()
        yield made


@pytest.fixture
def lab(cluster):
    with cluster.watched():
        yield cluster


def launcher_says(lab, host, text):
    this_start = "_SYSTEMD_INVOCATION_ID=$(systemctl show aether --property=InvocationID --value)"
    return text in lab.shell(host, f"journalctl {this_start} --output=cat")


def test_the_adapter_hides_a_printed_admin_key(cluster):
    cluster.pool.exec("n1", "tee", "/tmp/Leader.java", input=PRINTING_LEADER)
    java = "java -cp /opt/aether/current/aether-node.jar:/opt/aether/current/admission"
    printed = cluster.shell("n1", f"{java} /tmp/Leader.java before {derived_key('secret')} after")
    assert printed.splitlines() == ["before", "(hidden)", "after"]


def test_a_stranger_gets_only_the_health_check_of_a_keeper(cluster):
    def status(source, path):
        url = f"http://{cluster.ips['n1']}:{KEEPER}{path}"
        return cluster.shell(source, f"curl -so /dev/null -w '%{{http_code}}' {url}")

    assert status(OUTSIDE, "/") == "403"
    assert status(OUTSIDE, "/ready") == "200"
    assert status("n2", "/") == "200"


def test_a_crashed_leader_returns_under_a_fresh_id(lab):
    lab.crash("n1")
    lab.wait_for_successor("n1", "n1-1")
    assert lab.node_ids() == {"n1-2", "n2-1", "n3-1"}


def test_a_member_returns_after_a_power_loss_behind_its_packet_filter(lab):
    previous = lab.node_id("n2")
    lab.power_off("n2")
    lab.power_on("n2")
    lab.wait_for_successor("n2", previous)
    assert reached_from(lab.pool, OUTSIDE, "n2") == CLOSED
    assert lab.play("site").changes == []


def test_a_drained_member_stays_down_over_a_reboot(lab):
    def set_state(state):
        task = {"pragmatica.aether.aether_drain": {"name": "n3", "state": state}}
        lab.play(lab.own_play("n3", tasks=[task]))

    set_state("drained")
    lab.power_off("n3")
    lab.power_on("n3")
    lab.wait(lambda: launcher_says(lab, "n3", "has stopped or drained it"), "the launcher to wait")
    assert not lab.runs("n3")
    keeper = f"{lab.ips['n3']}:{KEEPER}"
    lab.wait(lambda: "not running" in str(failure(keeper, "GET", "/ready")), "the health check")
    set_state("active")
    assert lab.serves()


def test_the_drain_of_readme(lab):
    before = lab.node_ids()
    drained = lab.node_id("n2")
    lab.play(save_play(lab.folder, "aether_drain:"))
    assert lab.serves()
    assert before - lab.node_ids() == {drained}


def test_rolling_reboot_takes_the_member_out_of_the_balancer_and_patches_it(lab):
    is_out = f"- uri: {{url: 'http://127.0.0.1:{KEEPER}/ready', status_code: 503}}"
    (lab.folder / "is_out.yml").write_text(is_out)
    (lab.folder / "patch.yml").write_text("- command: touch /etc/patched /run/old")
    before = lab.node_ids()
    rebooted = lab.node_id("n3")
    hooks = {"aether_after_member": "is_out.yml", "aether_maintenance_tasks": "patch.yml"}
    lab.play("rolling_reboot", "--limit", "n3", given=hooks)
    assert lab.succeeds("n3", "test -e /etc/patched && test ! -e /run/old")
    assert lab.serves()
    assert before - lab.node_ids() == {rebooted}


def test_a_restart_that_is_killed_leaves_no_member_down(lab):
    def kill_while_a_node_is_down(process):
        lab.wait(lambda: not all(map(lab.runs, THREE)), "a node to stop")
        kill(process)

    lab.play_until("rolling_restart", "PLAY [Plan", kill_while_a_node_is_down)
    assert lab.locked() == THREE
    lab.play("site")
    assert lab.serves()
    assert lab.locked() == []


def test_the_keepers_restore_the_state_after_a_power_cut(cluster):
    level = {"logger": "org.example", "level": "DEBUG"}
    cluster.request("n1", "/api/v1/logging/levels", level)
    cluster.wait_until_saved("DEBUG")
    before = cluster.node_ids()
    cluster.power_off(*THREE)
    cluster.power_on("n1", "n2")
    cluster.wait(lambda: launcher_says(cluster, "n1", "n1 waits: "), "the launcher to wait")
    time.sleep(10)  # two hosts of three must not form a cluster by themselves
    assert not cluster.runs("n1") and not cluster.runs("n2")

    cluster.power_on("n3")
    cluster.wait(cluster.serves, "a new cluster with the shop", 300)
    assert cluster.node_ids().isdisjoint(before)
    cluster.wait(lambda: "DEBUG" in str(cluster.request("n3", "/api/v1/logging/levels")), "DEBUG")


def test_a_run_that_has_lost_the_lock_stops_before_its_next_change(lab):
    def break_lock(process):
        for host in THREE:
            lab.shell(host, BREAK_LOCK)

    before = lab.node_ids()
    result = lab.play_until("rolling_restart", "Step 1 of", break_lock)
    for host in THREE:
        lab.shell(host, f"rm {LOCK}")
    assert result.code != 0
    assert "This run has lost the lock of the cluster" in result.text, result.tail()
    assert len(before - lab.node_ids()) == 1
