# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a node looks like on its host."""

from __future__ import annotations

import pytest


@pytest.mark.parametrize("name", ["aether", "aether-keeper"])
def test_the_service_runs_and_is_enabled(host, name):
    assert host.service(name).is_running and host.service(name).is_enabled


def test_systemd_starts_the_node_again(host):
    assert host.check_output("systemctl show aether --property Restart --value") == "always"


def test_the_packet_filter_is_loaded(host):
    assert "pragmatica_aether" in host.check_output("nft list tables")


def test_no_lock_is_left(host):
    assert not host.file("/run/aether.lock").exists


def test_the_node_does_not_run_as_root(host):
    assert host.check_output("ps -o user= -C java").split() == ["aether"]


def test_the_configuration_is_not_for_everybody(host):
    toml = host.file("/etc/aether/aether.toml")
    assert (toml.mode, toml.group) == (0o640, "aether")


def test_only_root_decides_who_is_admitted(host):
    for path in ("launcher/members", "current/admission/OwnHosts.class"):
        file = host.file(f"/opt/aether/{path}")
        assert (file.user, file.mode) == ("root", 0o644)


def test_the_release_is_named_by_its_checksum(host):
    jar = host.file("/opt/aether/current/aether-node.jar")
    assert host.file("/opt/aether/current").linked_to.endswith(jar.sha256sum[:12])
