# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A play leaves a keeper alone only if it runs with exactly the files that the inventory gives."""

from __future__ import annotations

import hashlib
import json

import pytest
from ansible.errors import AnsibleError
from ansible_collections.pragmatica.aether.plugins.module_utils.host.installed.running import (
    text_of,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.installed.written_files import (  # noqa: E501
    unpacked,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.cluster import Inventory
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run.keeper_service import (
    keeper_service,
)

UNIT = "/etc/systemd/system/aether-keeper.service"
PROGRAM = "/opt/aether-keeper/aether_keeper.py"


def options_for(found, members=("n1", "n2", "n3"), new=(), before_change=False, **variables):
    plan = {"members": list(members), "new": list(new), "steps": []}
    inspection = {"python": "/usr/bin/python3", "paths": {UNIT: ""}, "running_keeper": found}
    results = {"aether__plan": {"plan": plan}, "aether__host": inspection, **variables}
    hosts = {name: {"inventory_hostname": name, **results} for name in ("n1", "n2", "n3")}
    task = {**hosts["n1"], "hostvars": hosts, "groups": {"aether_nodes": list(hosts)}}
    return keeper_service(Inventory(task), before_change)


@pytest.fixture(scope="module")
def installed():
    """The files of a keeper, as the inspection describes them."""
    return {
        file["path"]: f"file root:root {file.get('mode', '0644')} "
        + hashlib.sha256(text_of(file).encode()).hexdigest()
        for file in unpacked(options_for({})["files"])
    }


@pytest.mark.lengthy
def test_a_keeper_that_is_in_order_gets_no_visit(installed):
    assert options_for(installed) is None
    assert options_for(installed, before_change=True) is None


@pytest.mark.parametrize(
    "difference",
    [
        {"members": ("n1", "n2")},
        {"new": ("n3",), "before_change": True},
        {"aether_keeper_api_key": "another-key"},
        {"aether_keeper_port": 9187},
        {"aether__java_now": {"python": "/usr/bin/python3.12"}},
        {"aether__kept": {"changed": True}},  # this run has written files since the inspection
    ],
    ids=lambda difference: next(iter(difference)),
)
def test_a_keeper_that_must_change_gets_its_files(installed, difference):
    assert options_for(installed, **difference)["state"] == "started"


@pytest.mark.parametrize("damage", ["", "file root:root 0644 0a1b", "other root:root 0777"])
def test_a_damaged_file_is_written_again(installed, damage):
    assert options_for({**installed, PROGRAM: damage})["state"] == "started"


def test_a_keeper_that_is_not_wanted_stops(installed):
    assert options_for(installed, aether_keeper=False)["state"] == "stopped"
    assert options_for(installed, members=("n2", "n3"), aether_purge=True)["purge"] is True
    assert options_for(installed, aether_keeper=False, before_change=True) is None


def without_a_plan(lacks_adapter=False, active=True):
    """The inventory has n1 to n3, and the peer list also n4 and n5."""
    inspection = {
        "python": "/usr/bin/python3",
        "active": active,
        "peers": [f"n{number}:n{number}:8090" for number in range(1, 6)],
        "lacks_adapter": lacks_adapter,
    }
    groups = {"aether_nodes": ["n1", "n2", "n3"]}
    hosts = {
        name: {"inventory_hostname": name, "aether__keeper_look": inspection}
        for name in groups["aether_nodes"]
    }
    return keeper_service(Inventory({**hosts["n1"], "hostvars": hosts, "groups": groups}), False)


def test_an_older_inventory_does_not_make_a_keeper_forget_members():
    with pytest.raises(AnsibleError, match=r"lacks n4, n5, .*\[not_in_inventory\]"):
        without_a_plan()


@pytest.mark.parametrize("reason", [{"active": False}, {"lacks_adapter": True}])
def test_a_peer_list_that_may_name_previous_members_refuses_no_keeper(reason):
    assert without_a_plan(**reason)["state"] == "started"


@pytest.mark.parametrize(
    ("results", "ports"),
    [
        ({}, {"n1:8081": 8080, "n2:8081": 8080}),
        (
            {"aether__changed": {"changed": True, "failed": True}},
            {"n1:8081": 8080, "n2:8081": 8080},
        ),
        ({"aether__changed": {"changed": True}}, {"n2:8081": 8080}),
        ({"aether__changed": {"skipped": True}, "aether__finished": "now"}, {"n2:8081": 8080}),
    ],
)
def test_a_keeper_knows_the_former_port_until_a_step_has_restarted_the_member(results, ports):
    plan = {"members": ["n1", "n2"], "steps": [{"node": "n1", "host": "n1", "action": "restart"}]}
    inspection = {"python": "/usr/bin/python3", "command": ["java", "--management-port=8080"]}
    common = {"aether__plan": {"plan": plan}, "aether__host": inspection, **results}
    hosts = {
        name: {"inventory_hostname": name, "aether_management_port": 8081, **common}
        for name in ("n1", "n2")
    }
    task = {**hosts["n1"], "hostvars": hosts, "groups": {"aether_nodes": list(hosts)}}
    files = keeper_service(Inventory(task), False)["files"]
    config = next(file for file in files if file["path"].endswith("keeper.json"))
    assert json.loads(config["content"])["options"]["former_ports"] == ports
