# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a node looks like on its host."""

from __future__ import annotations


def test_the_service_runs_and_is_enabled(host):
    service = host.service("aether")
    assert service.is_running and service.is_enabled


def test_the_keeper_runs_and_is_enabled(host):
    service = host.service("aether-keeper")
    assert service.is_running and service.is_enabled


def test_no_lock_is_left(host):
    assert not host.file("/run/aether.lock").exists


def test_the_unit_fits_a_jvm_that_takes_part_in_a_cluster(host, member):
    unit = host.file("/etc/systemd/system/aether.service").content_string
    assert "SuccessExitStatus=143" in unit and "MemoryDenyWriteExecute=true" not in unit
    assert int(unit.split("RestartSec=")[1].split()[0]) >= 30
    assert "--node-id=%s " % member.name in unit


def test_the_unit_lists_every_member_in_the_inventorys_order(host):
    peers = host.file("/etc/systemd/system/aether.service").content_string.split("--peers=")[1].split()[0].split(",")
    assert [peer.split(":")[0] for peer in peers] == ["n1", "n2", "n3"]


def test_the_node_does_not_run_as_root(host):
    user = host.check_output("ps -o user= -C java").split()
    assert user == ["aether"]


def test_the_configuration_is_not_for_everybody(host):
    toml = host.file("/etc/aether/aether.toml")
    assert toml.mode == 0o640 and toml.group == "aether"


def test_no_file_of_variables_is_made_where_none_are_given(host):
    assert not host.file("/etc/aether/aether.env").exists  # only with aether_extra_env


def test_the_release_is_named_by_its_checksum(host):
    jar = host.file("/opt/aether/current/aether-node.jar")
    assert host.file("/opt/aether/current").linked_to.endswith(jar.sha256sum[:12])
