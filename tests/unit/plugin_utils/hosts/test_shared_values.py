# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Variables that all members must share."""

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar, trust_as_template
from ansible_collections.pragmatica.aether.plugins.plugin_utils.hosts.shared_values import (
    refusal_of_differences,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.variables import (
    HostVariables,
)
from support.files.node_jars import node_jar
from support.plays.checked_commands import HostVars, checked
from support.plays.host_variables import inventory

READER = {"key": "key-of-the-reader-4711", "name": "reader"}
ADMIN = {"key": "key-of-the-admin-4712", "name": "admin", "role": "ADMIN"}


def refusal(first, second):
    return refusal_of_differences(inventory({"n1": first, "n2": first, "n3": second}).nodes)


@pytest.mark.parametrize(
    ("name", "one", "other"),
    [
        ("aether_cluster_secret", "the-secret-4711-of-two", "the-secret-4712-of-one"),
        ("aether_cluster_secret", "the-secret-4711-of-two", ""),
        ("aether_api_keys", [READER], [{**READER, "key": "another-key-4712"}]),
        ("aether_tls", True, False),
        ("aether_cluster_name", "shop", "cart"),
        ("aether_extra_env", {"AETHER_CLUSTER_NAME": "shop"}, {}),
    ],
)
def test_a_difference_is_refused_without_its_values(name, one, other):
    text = refusal({name: one}, {name: other})
    assert f"{name} differs between n1 and n3." in text and "471" not in text


def test_other_spellings_and_other_variables_may_differ():
    first = {"aether_api_keys": [READER, ADMIN], "aether_tls": "yes", "aether_heap": "1g"}
    second = {"aether_api_keys": [ADMIN, READER], "aether_tls": True, "aether_heap": "2g"}
    assert refusal(first, second) == ""


def test_a_generated_secret_differs_on_each_host():
    generated = {"aether_cluster_secret": trust_as_template("secret-{{ 999999999999 | random }}")}
    template = Templar(loader=DataLoader()).template
    hosts = [HostVariables({name: generated}, name, template) for name in ("n1", "n2")]
    assert "aether_cluster_secret differs" in refusal_of_differences(hosts)


def test_a_host_outside_of_the_limit_counts():
    hostvars = HostVars(n1={"aether_cluster_name": "shop"}, n2={"aether_cluster_name": "cart"})
    result = checked("add", play={"groups": {"aether_nodes": ["n1", "n2"]}, "hostvars": hostvars})
    assert result["failed"] and "aether_cluster_name differs between n1 and n2" in result["msg"]


def test_two_builds_are_refused_but_not_two_copies_of_one(tmp_path):
    jar = node_jar(tmp_path / "one.jar", manifest="1.0.0-rc4")
    later = node_jar(tmp_path / "later.jar", manifest="1.0.0-rc5")
    copy = tmp_path / "copy.jar"
    copy.write_bytes((tmp_path / "one.jar").read_bytes())
    assert "aether_jar" in refusal({"aether_jar": jar}, {"aether_jar": later})
    assert refusal({"aether_jar": jar}, {"aether_jar": str(copy)}) == ""
