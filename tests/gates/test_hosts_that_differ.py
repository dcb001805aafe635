# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Hosts that are not as the inventory says: another management port, and a masked service."""

from __future__ import annotations

import os

import pytest
from host_services import UNIT
from simrc4.free_ports import free_ports


def management_ports(hosts):
    return {name: node.settings.management_port for name, node in hosts.cluster.running.items()}


def choose_other_ports(hosts):
    ports = {name: free_ports()[1] for name in hosts.names}
    for name, port in ports.items():
        hosts.host_variables[name]["aether_management_port"] = port
    return ports


@pytest.mark.slow
def test_another_management_port_is_drift_that_a_rolling_restart_applies(hosts):
    before = management_ports(hosts)
    wanted = choose_other_ports(hosts)

    status = hosts.run("pragmatica.aether.status").output
    assert "3 of 3 healthy" in status
    assert f"aether_management_port changes from {before['n1']} to {wanted['n1']}" in status
    assert "pragmatica.aether.rolling_restart" in status

    run = hosts.run("pragmatica.aether.rolling_restart")
    assert run.code == 0
    assert management_ports(hosts) == wanted


@pytest.mark.processes
def test_a_member_that_fails_on_its_new_port_returns_on_the_previous_one(hosts):
    before = management_ports(hosts)
    wanted = choose_other_ports(hosts)
    start = hosts["n2"].start

    def start_unready_on_the_new_port():
        is_new = f"--management-port={wanted['n2']}" in hosts["n2"].read(UNIT)
        hosts["n2"].switches = {"never_ready": is_new}
        start()

    hosts["n2"].start = start_unready_on_the_new_port
    run = hosts.run("pragmatica.aether.rolling_restart", "-e", "aether_ready_timeout=30")
    assert run.code != 0
    assert "n2 is a member again, with its previous files" in run.failures[0].message
    assert management_ports(hosts) == before


@pytest.mark.processes
def test_site_leaves_a_masked_service_masked(hosts):
    hosts.lose("n3")
    unit = hosts["n3"].path(UNIT)
    unit.unlink()
    unit.symlink_to(os.devnull)
    run = hosts.run("pragmatica.aether.site")
    assert run.code != 0
    assert "systemctl unmask aether" in run.output
    assert (run.started, unit.is_symlink()) == ([], True)
