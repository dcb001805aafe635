# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""No node runs with an open management API beside keys, and a removed host keeps no secret."""

from __future__ import annotations

import pytest
from simrc4.world import SECRET

pytestmark = pytest.mark.processes
KEY = "key-of-the-operators-4711"
KEYS = [{"key": KEY, "name": "ops", "role": "ADMIN"}]


def files_with_secrets(host):
    files = [path for path in host.root.rglob("*") if path.is_file()]
    return [path for path in files if any(s.encode() in path.read_bytes() for s in (KEY, SECRET))]


def test_no_node_stays_with_an_open_management_api(empty_hosts):
    empty_hosts.variables["aether_api_keys"] = KEYS
    for name in empty_hosts.names:
        empty_hosts[name].switches["ignores_keys"] = True
    run = empty_hosts.run("pragmatica.aether.site")
    assert "[api_open]" in run.failures[0].message
    assert not empty_hosts.cluster.running


def remove_two(hosts):
    hosts.variables.update(aether_api_keys=KEYS, aether_yes=True)
    hosts.form()
    removal = hosts.run("pragmatica.aether.remove_node", "-e", "aether_remove=n4,n5")
    assert (removal.code, removal.started) == (0, [])


def test_a_removed_host_loses_its_secrets_and_a_second_run_changes_nothing(five_hosts):
    hosts = five_hosts
    remove_two(hosts)
    assert files_with_secrets(hosts["n4"]) == files_with_secrets(hosts["n5"]) == []
    assert not hosts["n4"].is_enabled
    again = hosts.run("pragmatica.aether.remove_node", "-e", "aether_remove=n4,n5")
    assert again.code == 0
    assert [result.task for result in again.results if result.status == "changed"] == []


@pytest.mark.slow
def test_a_removed_host_gets_its_secrets_back(five_hosts):
    hosts = five_hosts
    remove_two(hosts)
    growth = hosts.run("pragmatica.aether.add_node")
    assert (growth.code, sorted(growth.started)) == (0, ["n4", "n5"])
    assert KEY in hosts["n4"].read("/etc/aether/api-keys")
    assert hosts["n4"].is_enabled
