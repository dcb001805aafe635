# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which clusters a monitoring host watches, and what its exporter gets of each."""

import json
from base64 import b64decode, b64encode
from pathlib import Path

import pytest
from ansible.errors import AnsibleError
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.cluster import Inventory
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.key_rotation import (
    _exporter_keys,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.monitoring import (
    watched_groups,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.exporter_files import (
    exporter_files,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.switchover.exporters import (
    why_unwatched,
)


def inventory(*names, **variables):
    """Return hostvars with the host NAME1 in each group, and the monitoring hosts m1 and m2."""
    groups = {name: [f"{name}1"] for name in names}
    groups["aether_monitoring"] = ["m1", "m2"]
    hosts = [host for group in groups.values() for host in group]
    return {host: {"groups": groups, **variables.get(host, {})} for host in hosts}


GREEN = {"green1": {"aether_group": "green", "aether_instance": "green"}}


@pytest.mark.parametrize(
    ("groups", "variables", "own", "expected"),
    [
        ("aether_nodes", {}, "", "aether_nodes"),
        ("aether_nodes green", GREEN, "", "aether_nodes green"),
        ("aether_nodes green", GREEN, "green", "green aether_nodes"),
        ("aether_nodes green", {}, "", "aether_nodes"),
        ("blue green", {}, "", "blue green"),
        ("shop_blue shop_green green", {}, "shop_green", "shop_green shop_blue"),
        ("bluebird greenbird", {}, "bluebird", "bluebird"),
        ("staging production", {}, "staging", "staging"),
        ("blue green", {"m2": {"aether_group": "green"}}, "blue", "blue"),
    ],
)
def test_the_other_side_is_found_by_its_name(groups, variables, own, expected):
    assert watched_groups(inventory(*groups.split(), **variables), "m1", own) == expected.split()


def test_other_names_are_given():
    hostvars = inventory("east", "west")
    assert watched_groups(hostvars, "m1", "west", "east,west") == ["west", "east"]
    with pytest.raises(AnsibleError, match="names wets, and that group has no host"):
        watched_groups(hostvars, "m1", "", ["east", "wets"])


def written(hostvars, *sides, **given):
    """Return the configuration and the secrets of the exporter."""
    variables = {f"aether_monitoring_{name}": value for name, value in given.items()}
    groups = hostvars["m1"]["groups"]
    files = exporter_files(variables, hostvars, groups, sides[0], [], sides[1:], "m1")
    by_name = {Path(file["path"]).name: file for file in files}
    secrets = b64decode(by_name["secrets.env"]["secret_content"]).decode()
    return json.loads(by_name["exporter.json"]["content"]), secrets


def pair():
    green = {**GREEN["green1"], "aether_api_key": "of-green"}
    return inventory("blue", "green", blue1={"aether_api_key": "of-blue"}, green1=green)


@pytest.mark.parametrize("sides", [("blue", "green"), ("green", "blue")])
def test_each_side_has_its_own_ports_and_key(sides):
    defaults_of_role = {"api_key": f"of-{sides[0]}", "keeper_port": 9186}
    config, secrets = written(pair(), *sides, **defaults_of_role)
    ports = {side["group"]: side["keeper_port"] for side in (config, *config["other_sides"])}
    assert ports == {"blue": 9186, "green": 9386}
    assert 'AETHER_API_KEY_BLUE="of-blue"' in secrets
    assert 'AETHER_API_KEY_GREEN="of-green"' in secrets


def test_a_key_of_the_exporter_is_for_both_sides():
    assert written(pair(), "blue", "green", api_key="reader")[1].count('="reader"') == 2


def seen_by_task(hostvars, **variables):
    return Inventory({"hostvars": hostvars, "groups": hostvars["m1"]["groups"], **variables})


def test_new_keys_are_checked_against_the_key_of_their_side():
    hostvars = pair()
    content = b64encode(written(hostvars, "blue", "green")[1].encode())
    read = {"results": [{"item": "m1", "content": content}]}
    task = seen_by_task(hostvars, aether_group="green", aether__exporter_secrets=read)
    assert _exporter_keys(task) == {"m1": "of-green"}


@pytest.mark.parametrize(("sides", "warnings"), [(["blue"], 1), (["blue", "green"], 0)])
def test_a_switchover_warns_of_an_exporter_that_lacks_the_target(sides, warnings):
    hostvars = pair()
    content = b64encode(json.dumps(written(hostvars, *sides)[0]).encode()).decode()
    hostvars["m1"]["aether__exporter_config"] = {"content": content}
    warning = (
        "Warning: the exporter on m1 does not watch green. Run the playbook monitoring with"
        " -e aether_group=blue."
    )
    assert list(why_unwatched(seen_by_task(hostvars), "blue", "green")) == [warning] * warnings
