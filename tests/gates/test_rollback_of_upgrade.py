# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The command with which upgrade ends restores the previous build while the application fails."""

from __future__ import annotations

import re

import pytest
from support.clusters.routed import blueprint, without_jars
from support.files.node_jars import node_jar

UPGRADE = "pragmatica.aether.upgrade"


def builds_of(hosts):
    return {hosts[name].path("/opt/aether/current").resolve().name for name in hosts.names}


@pytest.mark.slow
def test_a_rollback_succeeds_while_the_application_fails(hosts):
    cluster = hosts.cluster
    (previous,) = builds_of(hosts)
    for name in cluster.ids:
        hosts[name].switches = {"toml": without_jars, "routed": "cart", "app_errors": "cart"}
    new_jar = node_jar(hosts.folder / "new/aether-node.jar", pom="1.0.0-alpha", compression=0)
    hosts.variables.update(aether_jar=new_jar, aether_trial_seconds=1)
    upgrade = hosts.run(UPGRADE)
    assert upgrade.code == 0
    assert previous not in builds_of(hosts)

    # It fails on a member with the previous build, too, as when that calls slices on the others.
    cluster.post("n1", "/api/blueprint", blueprint("shop", cart=2))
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
