# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Slips in the settings of hosts: each is refused before a change, and its advice helps."""

from __future__ import annotations

import os
import re

import pytest
from host_services import UNIT
from local_hosts import play
from simrc4.free_ports import free_ports

pytestmark = pytest.mark.processes

RESTART, SITE = "pragmatica.aether.rolling_restart", "pragmatica.aether.site"
PREFLIGHT, STATUS = "pragmatica.aether.preflight", "pragmatica.aether.status"
KEEPER_UNIT = "/etc/systemd/system/aether-keeper.service"
HUGE = "9000g"


def refusal_of(run):
    assert run.started == []
    return " ".join(run.failures[0].message.split())


def heap_of(host):
    return re.search(r"-Xmx(\w+)", host.read(UNIT))[1]


def test_a_heap_above_the_memory_is_refused_and_the_advised_one_is_applied(hosts):
    hosts.variables["aether_heap"] = HUGE
    refusal = refusal_of(hosts.run(RESTART, "--limit", "n3"))
    assert f"n3: aether_heap {HUGE} is too much for the memory" in refusal

    advised = re.search(r"which is written (\d+m)", refusal)[1]
    hosts.variables["aether_heap"] = advised
    assert hosts.run(RESTART, "--limit", "n3").code == 0
    assert heap_of(hosts["n3"]) == advised


@pytest.mark.slow
def test_status_advises_no_restart_with_such_a_heap(hosts):
    hosts.variables["aether_heap"] = HUGE
    output = hosts.run(STATUS).output
    assert f"n1, n2, n3: aether_heap {HUGE} is too much" in output
    assert RESTART not in output


@pytest.mark.slow
@pytest.mark.parametrize(
    "command",
    [[RESTART, "--check"], [[play("aether_install", "aether_roll")]]],
    ids=["dry run", "roles"],
)
def test_such_a_heap_is_refused_in_other_runs(hosts, command):
    hosts.variables["aether_heap"] = HUGE
    assert "[heap]" in refusal_of(hosts.run(*command))


@pytest.mark.slow
def test_a_play_whose_own_tasks_may_resize_the_host_is_not_refused(hosts):
    hosts.host_variables["n3"]["aether_heap"] = HUGE
    resize = [{"name": "Resize the host", "debug": {}}]
    run = hosts.run([play("aether_install", "aether_roll", pre_tasks=resize)])
    assert (run.code, run.started) == (0, ["n3"])


@pytest.mark.slow
def test_a_member_that_is_down_does_not_get_such_a_heap(hosts):
    hosts.lose("n3")
    hosts.variables["aether_heap"] = HUGE
    assert f"n3: aether_heap {HUGE}" in refusal_of(hosts.run(SITE))
    hosts.variables["aether_preflight_accept"] = ["heap"]
    assert hosts.run(SITE).started == ["n3"]


@pytest.mark.slow
def test_a_heap_that_stays_is_not_judged(empty_hosts):
    empty_hosts.variables["aether_heap"] = HUGE
    empty_hosts.form()
    assert empty_hosts.run(RESTART, "--limit", "n2").code == 0


@pytest.mark.slow
def test_a_port_of_another_process_is_refused(hosts):
    port = free_ports()[1]
    socket = f"1: 00000000:{port:04X} 00000000:0000 0A 0:0 0:0 0 0 0 77\n"
    hosts["n2"].write("/proc/net/tcp", hosts["n2"].read("/proc/net/tcp") + socket)
    hosts.host_variables["n2"]["aether_app_http_port"] = port
    refusal = refusal_of(hosts.run(RESTART))
    assert f"n2: aether_app_http_port changes to {port}/tcp, but that port is in use" in refusal


@pytest.mark.slow
def test_the_application_gets_the_management_port_in_two_runs(hosts):
    variables = hosts.host_variables["n2"]
    previous = variables["aether_management_port"]
    of_application = variables["aether_app_http_port"]
    variables["aether_management_port"] = free_ports()[1]
    variables["aether_app_http_port"] = previous
    assert "this change takes two runs" in refusal_of(hosts.run(RESTART))

    for port in (of_application, previous):
        variables["aether_app_http_port"] = port
        run = hosts.run(RESTART, "--limit", "n2")
        assert (run.code, run.started) == (0, ["n2"])
    assert f"port = {previous}" in hosts["n2"].read("/etc/aether/aether.toml")


def test_a_keeper_that_is_not_wanted_is_not_judged(hosts):
    masked = hosts["n1"].path(KEEPER_UNIT)
    masked.symlink_to(os.devnull)
    hosts["n2"].write(KEEPER_UNIT, "# Managed by the collection pragmatica.aether.\n")
    refusal = refusal_of(hosts.run(RESTART, "-e", "aether_keeper=true", "--check"))
    assert "set aether_keeper: false" in refusal

    run = hosts.run(RESTART, "--limit", "n1,n2")
    assert (run.code, sorted(run.started)) == (0, ["n1", "n2"])
    assert "This playbook enables it" not in run.output
    assert masked.is_symlink()


@pytest.mark.slow
def test_roles_do_not_judge_such_a_keeper_on_a_later_host(hosts):
    hosts["n3"].path(KEEPER_UNIT).symlink_to(os.devnull)
    hosts.host_variables["n2"]["aether_heap"] = "256m"
    run = hosts.run([play("aether_install", "aether_roll")])
    assert (run.code, run.started) == (0, ["n2"])


def test_a_wrong_checksum_fails_the_preflight_while_members_run(hosts):
    hosts.variables.update(aether_jar_sha256="0" * 64)
    assert "ERROR n1, n2, n3: The sha256 of" in refusal_of(hosts.run(PREFLIGHT))


@pytest.mark.slow
def test_one_host_is_refused_without_an_option(empty_hosts):
    empty_hosts.host_variables = {"n1": empty_hosts.host_variables["n1"]}
    refusal = refusal_of(empty_hosts.run(SITE))
    assert "3, 5, 7 or 9" in refusal
    assert "aether_allow_" not in refusal


@pytest.mark.slow
def test_a_full_restart_names_a_host_that_is_down(hosts):
    hosts.lose("n3")
    hosts["n3"].is_reachable = False
    refusal = refusal_of(hosts.run("pragmatica.aether.full_restart", "--check"))
    assert refusal.startswith("Refused, no changes were made.")
    assert "n3" in refusal
    assert refusal.endswith("[unreachable]")


@pytest.mark.slow
def test_uninstall_without_most_hosts_is_told_how_to_continue(hosts):
    hosts.lose("n2", "n3")
    for name in ("n2", "n3"):
        hosts[name].is_reachable = False
    hosts.variables["aether_yes"] = True
    refusal = refusal_of(hosts.run("pragmatica.aether.uninstall"))
    option = re.search(r"add -e (\S+)\. \[lock_majority\]", refusal)[1]
    assert hosts.run("pragmatica.aether.uninstall", "-e", option).code == 0
    assert hosts["n1"].read(UNIT) == ""


@pytest.mark.slow
def test_a_wrong_path_of_java_is_named_instead_of_a_package(hosts):
    hosts.lose("n3")
    hosts.variables["aether_java_install"] = False
    refusal = refusal_of(hosts.run(SITE, "-e", "aether_java=/opt/none/java"))
    assert "aether_java is /opt/none/java" in refusal
    assert "aether_java_package" not in refusal
    assert hosts.run(SITE).started == ["n3"]


@pytest.mark.slow
def test_the_command_that_cleans_a_host_spares_the_node_of_another_cluster(hosts):
    green_unit = UNIT.replace("aether", "aether-green")
    left_over = hosts["n1"].read(UNIT).replace("/aether", "/aether-green").replace("n1", "n9")
    hosts["n1"].write(green_unit, left_over)
    hosts.variables["aether_instance"] = "green"
    report = " ".join(hosts.run(STATUS).output.replace('"', "").replace(",\n", "\n").split())
    command = re.search(r"ansible n1 -i INVENTORY --become -m (\S+) -a '(.*?)'", report)

    # As a play: the program ansible lacks the callback that keeps modules in the host's folder.
    assert hosts.run([{"hosts": "n1", "tasks": [{command[1]: command[2]}]}]).code == 0
    assert hosts["n1"].read(green_unit) == ""
    assert hosts["n1"].read(UNIT) != ""
    assert hosts["n1"].is_running
