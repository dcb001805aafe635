# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""uninstall leaves the hosts as they were, whichever release of the collection or of Aether ran."""

from __future__ import annotations

import re

import pytest
from blue_green import MANAGEMENT, BlueGreen
from client import Requests, failure
from lab import Lab
from lab_rc4 import SECRET, Rc4Lab
from support.plays.former_release import former_release
from support.plays.switchovers import ROUTE, VARIABLES, form_blue, on, switch, version

THREE = ["n1", "n2", "n3"]
STATES = {"/var/lib/aether-state", "/var/lib/private/aether-state"}
LINKS_REPOSITORIES = "1a03b442"  # collection 0.7.0
BLUE_JARS = "/var/lib/aether/repository"
GREEN_JARS = "/var/lib/aether-green/repository"
IN_HOME = "/var/lib/aether/.m2/repository"
JAR = "org/example/cart/1.1.0/cart-1.1.0.jar"
SU = {
    "ansible_user": "ansible",
    "ansible_become_method": "su",
    "ansible_become_password": "Pw-4711",
}


@pytest.fixture
def lab(tmp_path):
    with Rc4Lab("t-uninstall", THREE, tmp_path, 0.2) as made:
        del made.variables["aether_yes"]
        yield made


def test_three_lives_on_the_same_hosts(lab, tmp_path):
    new, rc4, yes = lab.traces(THREE), lab.jar, ("-e", "aether_yes=true")
    lab.jar, lab.variables["aether_cluster_secret"] = lab.april, ""
    lab.more = former_release(tmp_path / "collections")
    lab.form(THREE)
    lab.more = {}
    saved = "grep -q org.example:shop /var/lib/aether-state/*/state.json"
    lab.wait(lambda: not lab.pool.exec("n1", "sh", "-c", saved, check=False).returncode, "a state")

    asked = lab.play("uninstall", ok=False).text
    assert "/etc/aether-keeper" in asked and "[not_confirmed]" in asked and lab.runs("n1")
    lab.play("uninstall", THREE, *yes)
    assert lab.traces(THREE) == new | STATES

    for host in THREE:
        lab.pool.exec(host, "chpasswd", input="root:" + SU["ansible_become_password"])
    lab.play("site", **SU)
    told = ("journalctl", "--unit=aether-keeper", "--lines=1")
    lab.wait(lambda: "is empty" in lab.pool.exec("n1", *told).stdout, "a look of the new keeper")
    assert not lab.has_state("n1")
    aside = lab.pool.exec("n1", "sh", "-c", "ls -d /var/lib/aether-state/uninstalled/*").stdout
    path = max(aside.split(), key=lambda name: int(re.findall(r"\d+", name)[-1]))
    lab.play("restore_state", given={"aether_state_host": "n1", "aether_state_path": path}, **SU)
    assert lab.active("n1") == 5
    lab.play("uninstall", THREE, *yes, "-e", "aether_remove_states=true", **SU)
    assert lab.traces(THREE) == new

    lab.jar, lab.variables = rc4, {**lab.variables, **SECRET}
    lab.play("site")
    lab.pool.kill("n3")
    lab.more = {"ANSIBLE_TIMEOUT": "2"}
    given = {"aether_confirm_dead": "n3", "aether_remove_states": True}
    assert "This stays on n3" in lab.play("uninstall", THREE, *yes, given=given).text
    assert lab.traces(["n1"]) <= new


def on_each_host(pair, command):
    return {pair.lab.pool.exec(host, "sh", "-c", command).stdout.strip() for host in THREE}


def wait_until_served(pair, side):
    def is_served():
        return not any(failure(address, "GET", ROUTE) for address in pair.addresses(side))

    pair.lab.wait(is_served, f"an answer from each member of {side}", 120)


def test_the_old_side_of_a_switchover_goes_without_the_jars_of_the_new_one(tmp_path):
    lab = Lab("t-old-side", THREE, tmp_path, 0.2, formation="ok", artifacts="none")
    with lab, BlueGreen(lab, THREE, THREE) as pair:
        lab.more = former_release(tmp_path / "collections", LINKS_REPOSITORIES)
        form_blue(pair)
        with Requests(pair.servers, ROUTE):
            switch(pair, "green", *version(lab, "1.1.0"))
        assert on_each_host(pair, f"readlink {GREEN_JARS}") == {IN_HOME}

        lab.more = {}
        assert f"are copied to {GREEN_JARS}" in on(pair, "blue", "uninstall").text
        on_each_host(pair, f"test -s {GREEN_JARS}/{JAR} -a ! -e /var/lib/aether")
        assert "INCOMPLETE" not in on(pair, "green", "save_state").text


def test_deploy_heals_a_lost_repository_and_a_second_cluster_gets_its_own(tmp_path):
    lab = Lab("t-lost-jars", THREE, tmp_path, 0.2, formation="ok", artifacts="none")
    with lab, BlueGreen(lab, THREE, THREE) as pair:
        lab.variables.update(VARIABLES, aether_keeper=False)
        on(pair, "green", "site")
        on(pair, "green", "deploy", *version(lab, "1.1.0"))

        # As the uninstall of 0.7.0 has left the hosts. One node has restarted since.
        on_each_host(pair, f"rm -r {GREEN_JARS} && ln -s {IN_HOME} {GREEN_JARS}")
        lab.pool.exec("n3", "systemctl", "restart", "aether-green")
        third = pair.addresses("green", MANAGEMENT)[2]
        lab.wait(lambda: not failure(third, "GET", "/health/ready"), "the restarted node", 120)
        on(pair, "green", "deploy", *version(lab, "1.1.0"))
        on_each_host(pair, f"test -s {GREEN_JARS}/{JAR}")
        wait_until_served(pair, "green")

        on(pair, "blue", "site")
        assert on_each_host(pair, f"stat -c %F {BLUE_JARS}; ls -A {BLUE_JARS}") == {"directory"}
