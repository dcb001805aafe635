# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The command with which upgrade ends restores the previous build while the application fails."""

from __future__ import annotations

import re

import pytest
from support.files.node_jars import node_jar
from support.plays.gate_checks import deploy

UPGRADE = "pragmatica.aether.upgrade"


def builds_of(hosts):
    return {hosts[name].path("/opt/aether/current").resolve().name for name in hosts.names}


@pytest.mark.slow
def test_a_rollback_succeeds_while_the_application_fails(hosts):
    (previous,) = builds_of(hosts)
    for name in hosts.names:
        hosts[name].switches = {"app_errors": "cart"}
    new_jar = node_jar(hosts.folder / "new/aether-node.jar", "1.0.0-rc4", compression=0)
    hosts.variables.update(aether_jar=new_jar, aether_yes=True)
    upgrade = hosts.run(UPGRADE)
    assert upgrade.code == 0
    assert previous not in builds_of(hosts)

    deploy(hosts, cart=3)
    hosts.variables["aether_check_path"] = "/cart"
    rollback = hosts.run(UPGRADE, "-e", f"aether_release={previous}")
    assert rollback.code == 0
    assert builds_of(hosts) == {previous}
    assert not rollback.locked

    last_lines = upgrade.output.rpartition("Changed: restarted")[2]
    command = rf"ansible-playbook -i \S*hosts.json {UPGRADE} -e aether_release={previous}"
    assert re.search(command, last_lines)
    assert "aether_release=" not in rollback.output
    assert "Set aether_jar" in rollback.output.rpartition("Changed: restarted")[2]
