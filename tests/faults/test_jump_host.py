# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Every play of the manual's table from a controller that reaches only the ssh of a jump host.

The hosts' sshd forwards nothing.
"""

from __future__ import annotations

import json
import re
from pathlib import Path

import by_hand
import hosts as sandbox
import pytest
from blue_green import BlueGreen
from client import Requests
from gate import GATE, SAID, behind_a_gate, close_ports
from habits import keeps
from lab import BLUEPRINT, SLICES, Lab, slice_jar
from lab_rc4 import SHOP, Rc4Lab
from readme import CART, commands
from support.files.slice_jars import slice_jar as jar_with_routes

THREE, FIVE = ["n1", "n2", "n3"], ["n1", "n2", "n3", "n4", "n5"]
REFUSES = "reject with tcp reset"
VARIABLES = {
    "aether_keeper": True,
    "aether_min_healthy_time": 1,
    "aether_trial_seconds": 1,
    "aether_window_seconds": 1,
    "aether_yes": True,  # nobody is there to confirm
}
REPLACED, IDS = ["n1", "n2", "n4"], {"n4": "n3"}
# These may ask no member from the controller.
ONLY_HOSTS = ("preflight", "rehearse", "monitoring", "keeper", "restore_state", "uninstall")
SHOWS = {
    "scale_slices": "changed=1",
    "slices": CART,
    "migrations": "failed=0",
    "capacity": "CPU",
    "thresholds": "changed=1",
    "keeper": "failed=0",
    "support_bundle": "Every member is healthy",
    "save_state": "Saved in",
    "restore_state": "Every slice is active",
    "rehearse": "does all that was tried",
    "status": "3 of 3 healthy",
}


def play(lab, name, hosts, *more, **variables):
    """As the manual shows it."""
    result = lab.play(name, hosts, *commands()[name], *more, **variables)
    may_not_say = name in ONLY_HOSTS or "aether_via" in variables
    assert result.text.count(SAID) in ((0, 1) if may_not_say else (1,)), result.tail()
    return result.text


def with_files(lab, instances=2):
    own = {"aether_bundle_dir": str(lab.folder), "aether_state_dir": str(lab.folder / "states")}
    lab.variables = {**lab.variables, **VARIABLES, **own}
    (lab.folder / "shop.toml").write_text(SHOP % (CART, instances))
    routes = [("GET", "/notes/count", "public")]
    jar_with_routes(lab.folder / "cart-1.0.0.jar", CART, routes=routes)
    return lab


def lab_of(name, hosts, folder, **switches):
    return Lab(name, hosts, folder, time_factor=0.2, formation="ok", **switches)


def test_no_play_of_readme_is_left_out():
    played = re.findall(r'play\(lab, "(\w+)"', Path(__file__).read_text(encoding="utf-8"))
    played.append("switchover")  # test_switchover has an inventory of its own
    assert set(commands()) <= {*SHOWS, *played}


@pytest.fixture(scope="class")
def lab(tmp_path_factory):
    folder = tmp_path_factory.mktemp("life")
    with with_files(lab_of("t-gate-life", FIVE, folder)) as made, behind_a_gate(made):
        yield made


class TestOneCluster:
    """In this order."""

    def test_preflight(self, lab):
        assert "Ready" in play(lab, "preflight", THREE)

    def test_site(self, lab):
        close_ports(lab, REFUSES)  # so a new node looks the same before and after its start
        play(lab, "site", THREE)
        close_ports(lab, "drop")

    def test_deploy(self, lab):
        play(lab, "deploy", THREE)
        assert lab.active("n1") == 2

    @pytest.mark.parametrize("name", SHOWS)
    def test_shows(self, lab, name):
        assert SHOWS[name].lower() in play(lab, name, THREE).lower()

    def test_status_with_names_that_only_ssh_knows(self, lab):
        config = lab.folder / "ssh.cfg"
        entries = "".join("Host shop-%s\n  HostName %s\n" % entry for entry in lab.ips.items())
        config.write_text(entries + config.read_text())
        names = {host: {"ansible_host": "shop-" + host} for host in THREE}
        for host in THREE:
            lab.pool.exec(host, "sh", "-c", "mv /etc/resolv.conf /run")
        shown = play(lab, "status", THREE, *lab.of_hosts(**names))
        for host in THREE:
            lab.pool.exec(host, "sh", "-c", "mv /run/resolv.conf /etc")
        assert "3 of 3 healthy" in shown

    def test_monitoring(self, lab):
        play(lab, "monitoring", THREE, monitoring=["n3"])
        assert "aether_" in lab.pool.exec("n3", "curl", "-sf", "127.0.0.1:9185/metrics").stdout

    def test_add_node_and_remove_node(self, lab):
        with lab.witness(baseline=THREE) as witness:
            play(lab, "add_node", FIVE)
            assert lab.has_state("n5")
            play(lab, "remove_node", FIVE)
        lab.judge(witness)
        assert not lab.runs("n5")

    def test_rolling_restart_through_a_named_host(self, lab):
        before = lab.started("n1")
        play(lab, "rolling_restart", THREE, aether_via="n1")
        assert lab.started("n1") != before

    def test_rolling_reboot(self, lab):
        before = lab.pool.init_pid("n2")
        play(lab, "rolling_reboot", THREE, "--limit", "n2", aether_graceful=True)
        assert lab.pool.init_pid("n2") != before and lab.has_state("n2")

    def test_upgrade(self, lab):
        lab.jar, before = sandbox.jar("other"), lab.release("n1")
        play(lab, "upgrade", THREE)
        assert before not in map(lab.release, THREE)

    def test_full_restart(self, lab):
        before = lab.active("n1")
        play(lab, "full_restart", THREE)
        assert lab.active("n1") == before > 0

    def test_replace_node(self, lab):
        lab.wipe("n4")
        lab.pool.kill("n3")
        play(lab, "replace_node", REPLACED, ids=IDS)
        assert lab.has_state("n4")

    def test_undeploy(self, lab):
        play(lab, "undeploy", REPLACED, ids=IDS)
        assert lab.active("n1") == 0

    def test_uninstall(self, lab):
        play(lab, "uninstall", REPLACED, ids=IDS)
        assert not any(map(lab.runs, REPLACED))


def test_recover(tmp_path):
    with_new_host = [*FIVE, "n6"]
    recovered = ["n1", "n2", "n6"]
    with with_files(lab_of("t-gate-recover", with_new_host, tmp_path)) as lab:
        lab.form(FIVE)
        lab.wait(lambda: all(keeps(lab, host) for host in FIVE), "the keepers to save the state")
        with behind_a_gate(lab):
            for host in ("n3", "n4", "n5"):
                lab.pool.kill(host)
            play(lab, "recover", with_new_host)
        assert lab.lists(recovered) == dict.fromkeys(recovered, recovered)
        assert lab.active("n1") == 5


def test_adopt(tmp_path):
    with lab_of("t-gate-adopt", THREE, tmp_path, artifacts="none") as lab, behind_a_gate(lab):
        names = [entry["artifact"].split(":") for entry in SLICES]
        paths = ["org/example/{1}/{2}/{1}-{2}.jar".format(*name) for name in names]
        for host in THREE:
            by_hand.install(lab, host, THREE, dict.fromkeys(paths, slice_jar()))
        by_hand.start(lab, THREE)
        lab.request("POST", "n1", "/api/blueprint", BLUEPRINT)
        lab.wait(lambda: lab.active("n1") == 5, "the slices to be active")
        lab.variables = {"aether_jar": ""}
        refused = lab.play("adopt", THREE, "-vv", ok=False)
        play(lab, "adopt", THREE, *by_hand.paste(lab, refused.output))
        assert all(lab.release(host) and lab.active(host) == 5 for host in THREE)


def test_switchover(tmp_path):
    lab = with_files(lab_of("t-gate-switch", THREE, tmp_path))
    lab.variables["aether_observe_seconds"] = 1
    with lab, BlueGreen(lab, THREE, THREE) as pair, behind_a_gate(lab):
        for name in ("site", "deploy"):
            lab.play(name, None, *commands()[name], "-e", "aether_group=blue")
        with Requests(pair.servers, "/notes/count") as requests:
            lab.play("switchover", None, *commands()["switchover"])
        assert pair.ready() == pair.only("green")
        assert requests.failures == []


def test_on_rc4(tmp_path):
    lab = Rc4Lab("t-gate-rc4", THREE, tmp_path)
    with with_files(lab, 3), behind_a_gate(lab):
        lab.variables["aether_keeper"] = False
        for name in ("site", "deploy", "rolling_restart", "full_restart"):
            play(lab, name, THREE)
        assert lab.is_cluster(THREE) and lab.serves(THREE)
        assert "3 of 3 healthy" in play(lab, "status", THREE)
        play(lab, "undeploy", THREE)
        play(lab, "uninstall", THREE)
        assert not any(map(lab.runs, THREE))


@pytest.fixture(scope="module")
def gated(tmp_path_factory):
    """A cluster with TLS, which only the controller checks."""
    folder = tmp_path_factory.mktemp("gate")
    with lab_of("t-gate", THREE, folder, api="runbook", own_ca=True) as lab:
        lab.play("site")
        with behind_a_gate(lab):
            yield lab


@pytest.mark.parametrize("place", ["ansible.cfg", "inventory", "command", "play"])
def test_the_settings_of_ssh_count_wherever_they_are(gated, monkeypatch, tmp_path, place):
    option = "-F %s/ssh.cfg" % gated.folder
    environment = {**gated.environment(), "ANSIBLE_SSH_CONTROL_PATH_DIR": str(tmp_path)}
    environment["ANSIBLE_SSH_ARGS"] = "-C"  # no connection is shared
    own = {"hosts": "aether_nodes[0]", "gather_facts": False}
    own["tasks"] = [{"pragmatica.aether.aether_quorum_check": {"require": "majority"}}]
    given = {"ansible_ssh_common_args": option}
    if place == "ansible.cfg":
        (tmp_path / "ansible.cfg").write_text("[ssh_connection]\nssh_args = " + option)
        environment["ANSIBLE_CONFIG"] = str(tmp_path / "ansible.cfg")
        del environment["ANSIBLE_SSH_ARGS"]
    monkeypatch.setattr(gated, "environment", lambda: environment)
    (tmp_path / "own.yml").write_text(
        json.dumps([dict(own, vars=given if place == "play" else {})])
    )
    words = ["--ssh-common-args=" + option] if place == "command" else []
    result = gated.play(
        str(tmp_path / "own"), THREE, *words, **given if place == "inventory" else {}
    )
    assert SAID in result.text


def test_a_user_with_a_password(gated):
    login = "echo ansible:words-4711 | chpasswd; echo 'PasswordAuthentication yes' > %s; " % (
        "/etc/ssh/sshd_config.d/04-password.conf"
    )
    for host in THREE:
        gated.pool.exec(host, "sh", "-c", login + "rm -r ~ansible/.ssh; systemctl reload ssh")
    given = {"ansible_user": "ansible", "ansible_password": "words-4711"}
    assert SAID in gated.play("slices", THREE, **given).text


def test_a_dead_host_is_down_and_a_dead_jump_host_says_nothing(gated):
    gated.pool.kill("n1")
    result = gated.play("status", aether_compare_hosts=False)
    assert "2 of 3 healthy" in result.text and "out_of_reach" not in result.text
    gated.pool.kill(GATE)
    for firewall in ("drop", REFUSES):
        close_ports(gated, firewall)
        result = gated.play("status", ok=False, aether_compare_hosts=False)
        assert "[out_of_reach]" in result.text and "NO MAJORITY" not in result.text
