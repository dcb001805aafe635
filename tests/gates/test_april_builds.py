# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""An April build is refused by name, and nothing is written. Only uninstall takes its hosts."""

from __future__ import annotations

import pytest
from host_services import UNIT
from local_hosts import play
from support.files.node_jars import node_jar
from support.plays.gate_checks import files_on

ALPHA = "1.0.0-alpha"
NAMES = {ALPHA: "Aether 1.0.0-alpha", "1.0.0-rc1": "the April candidate"}  # by the POM's version
SITE = "pragmatica.aether.site"
ROLES = [play("aether_install", "aether_tls", "aether_roll")]
# What matters of the unit that 0.15.0 has written for such a node.
APRIL_UNIT = """\
# Managed by the collection pragmatica.aether.
[Unit]
Description=Aether node {name}

[Service]
User=root
Group=root
WorkingDirectory=/var/lib/aether
EnvironmentFile=-/etc/aether/aether.env
EnvironmentFile=-/etc/aether/secrets.env
ExecStart=java -jar /opt/aether/current/aether-node.jar --config=/etc/aether/aether.toml \
--node-id={name} --peers={peers}
"""


def install_april_build(hosts):
    peers = ",".join(f"{name}:127.0.0.1:{hosts.cluster.ports(name)[1]}" for name in hosts.names)
    for name in hosts.names:
        host = hosts[name]
        release = host.path("/opt/aether/releases/0123456789ab")
        node_jar(release / "aether-node.jar", pom=ALPHA)
        host.path("/opt/aether/current").symlink_to(release)
        host.write(UNIT, APRIL_UNIT.format(name=name, peers=peers))
        host.write("/etc/aether/aether.toml", "# Managed by the collection pragmatica.aether.\n")
        host.write("/opt/aether/booting.py", "")


def assert_refused(hosts, playbook, version):
    before = files_on(hosts)
    run = hosts.run(playbook)
    refusal = " ".join(run.failures[0].message.split())
    assert NAMES[version] in refusal
    assert "Stay on version 0.15.0" in refusal
    assert (run.started, run.locked) == ([], [])
    assert files_on(hosts) == before


@pytest.mark.parametrize(
    ("playbook", "version"),
    [(SITE, ALPHA), pytest.param(ROLES, "1.0.0-rc1", marks=pytest.mark.processes)],
    ids=["site", "roles"],
)
def test_an_april_jar_is_refused(empty_hosts, playbook, version):
    empty_hosts.variables["aether_jar"] = node_jar(empty_hosts.folder / "april.jar", pom=version)
    assert_refused(empty_hosts, playbook, version)


@pytest.mark.parametrize(
    "playbook",
    [
        pytest.param(ROLES, id="roles"),
        pytest.param(SITE, marks=pytest.mark.processes),
        pytest.param("pragmatica.aether.keeper", marks=pytest.mark.processes),
        pytest.param("pragmatica.aether.upgrade", marks=pytest.mark.slow),
        pytest.param("pragmatica.aether.full_restart", marks=pytest.mark.slow),
    ],
)
def test_a_host_with_an_april_build_is_refused(empty_hosts, playbook):
    install_april_build(empty_hosts)
    assert_refused(empty_hosts, playbook, ALPHA)


@pytest.mark.processes
def test_uninstall_removes_an_april_build(empty_hosts):
    hosts = empty_hosts
    install_april_build(hosts)
    hosts.variables.update(aether_jar=node_jar(hosts.folder / "a.jar", pom=ALPHA), aether_yes=True)
    del hosts.variables["aether_cluster_secret"]
    assert hosts.run("pragmatica.aether.uninstall").code == 0
    assert files_on(hosts) == {}
