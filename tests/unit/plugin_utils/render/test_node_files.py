# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a node gets on its host, and what is wrong with the variables that it is made from."""

from __future__ import annotations

import re
import tomllib

import pytest
from ansible.errors import AnsibleError
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.member_step import (
    MemberStep,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.hosts.facts import (
    for_plan,
    for_preflight,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.cluster import Inventory
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.variables import refusing
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.node_files import NodeFiles
from support.files.node_files import SECRET, STEP, files
from support.plays.actions import action
from support.plays.host_variables import inventory, task_vars

SHOP = {"async_url": "postgresql://db.example:5432/shop", "username": "shop", "password": "p'w"}


@pytest.mark.parametrize(
    ("variables", "flags"),
    [
        ({"java_options": ["-XX:+HeapDumpOnOutOfMemoryError"]}, ["+"]),
        ({"java_options": "-Xss1m -XX:-ExitOnOutOfMemoryError"}, ["+", "-"]),  # the last one counts
    ],
)
def test_a_node_exits_when_out_of_heap_unless_the_user_has_chosen(variables, flags):
    unit = files(**variables)["aether.service"]
    assert re.findall(r"-XX:(.)ExitOnOutOfMemoryError", unit) == flags
    assert "\nRestart=always\n" in unit


def test_a_node_starts_with_the_variables_of_its_host():
    options, environment = ["-Dmotto=100 % of $HOME"], {"MOTTO": 'a "b" \\ c', "CORE_MAX": 0}
    made = files(java_options=options, extra_env=environment, user_group="svc")
    assert ' "-Dmotto=100 %% of $$HOME" -cp ' in made["aether.service"]
    assert "\nGroup=svc\n" in made["aether.service"]
    assert " --advertise-host=10.0.0.1 " in made["aether.service"]
    assert made["aether.env"] == 'AETHER_CLUSTER_NAME="aether-nodes"\nMOTTO="a \\"b\\" \\\\ c"\n'


def test_a_host_may_differ_from_its_cluster():
    config = {"database": SHOP, "app": {"greet": {"text": "Hello"}}, "cluster": {"core_max": 2}}
    made = files(config=config, host_config={"app": {"greet": {"text": "Hi"}}})
    read = tomllib.loads(made["aether.toml"])
    assert read["app"] == {"greet": {"text": "Hi"}} and "core_max" not in read["cluster"]
    assert read["cluster"]["ports"] == {"management": 8080, "cluster": 8090}
    assert read["slice"] == {"repositories": ["local", "builtin"]}
    assert made["aether.env"].endswith('\nAETHER_DATABASE_PASSWORD="p\'w"\n')


def test_a_node_that_leaves_keeps_its_files_unless_they_are_purged():
    for purge in (False, True):
        service = NodeFiles(
            {"aether_purge": purge}, MemberStep.from_data({**STEP, "action": "stop"})
        ).service()
        assert service["purge"] is purge and "files" not in service
        assert service["remove_secrets"]


def templated(value):
    if isinstance(value, dict):
        return {name: templated(entry) for name, entry in value.items()}
    return "1g" if value == "{{ half }}" else value


def test_a_step_gets_its_files_from_the_inventory():
    """With the variables of the play and the role, as every task has them."""
    known = {**task_vars({"n1": {}}), "inventory_hostname": "n1", "aether_heap": "{{ half }}"}
    known.update(SECRET)
    here = Inventory(known, templated)
    prepared = refusing(action("aether_node").prepared)
    given = prepared({"name": "n1", "step": STEP}, here)
    assert "-Xmx1g" in given["service"]["files"][0]["content"]
    assert list(given["step"]["wanted"]) == ["keys"]
    assert prepared({"name": "n1"}, here) == {"name": "n1"}
    wrong = Inventory({**known, "aether_config": {"cluster": {"nodes": 4}}}, templated)
    with pytest.raises(AnsibleError, match="nothing was written: .*cluster.nodes is not possible"):
        prepared({"name": "n1", "step": STEP}, wrong)


@pytest.mark.parametrize(
    "variables, part",
    [
        ({"cluster_port": 18080, "management_port": 18082}, "They must be 9 or more apart"),
        ({"heap": "lots"}, "Write it like 512m or 4g"),
        ({"cluster_secret": ""}, "aether_cluster_secret is not set"),
        ({"config": {"database": {**SHOP, "password": "caf\u00e9"}}}, "is not ASCII"),
        (
            {
                "config": {"database": SHOP},
                "extra_env": {"AETHER_DATABASE_PASSWORD": "caf\u00e9"},
            },
            "database.password has a character that is not ASCII",
        ),
        ({"extra_env": {"A": "x\ny"}}, "A has a line break"),
        ({"java_options": ["-Da=x\ny"]}, "has a line break"),
        ({"cluster_secret": "too short", "tls": True}, "else it can be guessed"),
    ],
)
def test_the_plan_and_the_preflight_find_the_same(variables, part):
    given = {"aether_" + name: value for name, value in variables.items()}
    known = inventory({"n1": {**SECRET, **given}, "n2": {}, "n3": {}})
    (planned, *_others), (looked_at, *_others) = for_plan(known, check=True), for_preflight(known)
    assert part in " ".join(planned["errors"])
    assert looked_at["errors"] == planned["errors"]


def test_the_preflight_names_an_address_that_leads_each_host_to_itself():
    hosts = {"n1": {"aether_address": "localhost"}, "n2": {"ansible_host": "10.0.0.12"}}
    hosts = {host: {**SECRET, **own} for host, own in hosts.items()}
    n1, n2 = for_preflight(inventory(hosts))
    (sentence,) = n1["errors"]
    assert sentence.startswith("In the inventory, the address of n1 is localhost, where no other")
    assert n2["errors"] == []


def test_the_preflight_names_an_id_that_no_node_can_have():
    (n1,) = for_preflight(inventory({"n1": {"aether_node_id": "n 1"}}))
    assert any("aether_node_id of n1 is 'n 1'. Use letters" in text for text in n1["errors"])
