# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which API key the playbooks use, and which keys would lock somebody out."""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.action import _aether_credentials
from ansible_collections.pragmatica.aether.plugins.module_utils.host.config.description import (
    digest,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.hosts.facts import for_plan
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.cluster import Inventory
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.key_rotation import (
    lockout,
    overridden_key,
)

READER = {"key": "key-that-may-read-4711", "name": "reader"}
ADMIN = {"key": "key-that-may-all-4712", "name": "ops", "role": "ADMIN"}
NEXT = {"key": "key-that-may-all-4713", "name": "next", "role": "ADMIN"}
SECRET = "a-secret-of-thirty-two-characters"


def inventory_with(**changes):
    given = {"api_keys": [READER, ADMIN, NEXT], **changes}
    own = {f"aether_{name}": value for name, value in given.items()}
    cluster = {"hostvars": {"n1": own}, "groups": {"aether_nodes": ["n1"]}}
    return Inventory({**own, **cluster, "inventory_hostname": "n1"})


def refusal_of_a_new_cluster(**changes):
    return for_plan(inventory_with(cluster_secret=SECRET, **changes), check=True)[0]["lockout"]


def test_the_first_admin_key_is_the_default():
    assert inventory_with().access()["api_key"] == ADMIN["key"]
    assert inventory_with(api_key=NEXT["key"]).access()["api_key"] == NEXT["key"]
    assert refusal_of_a_new_cluster() == ""


def test_the_environment_wins(monkeypatch):
    monkeypatch.setenv("AETHER_API_KEY", "key-of-another-cluster")
    assert "api_key" not in inventory_with().access()
    assert "the playbooks (AETHER_API_KEY)." in refusal_of_a_new_cluster(api_key=ADMIN["key"])


@pytest.mark.parametrize(
    ("variables", "of_environment", "warns"),
    [
        ({"api_key": ADMIN["key"]}, NEXT["key"], True),
        ({"api_key": ADMIN["key"]}, ADMIN["key"], False),
        ({"api_key": ADMIN["key"]}, None, False),
        ({}, NEXT["key"], False),
    ],
)
def test_only_two_different_keys_get_a_warning(variables, of_environment, warns):
    assert bool(overridden_key(inventory_with(**variables), of_environment)) is warns


def test_a_node_derives_a_key_from_the_secret():
    inventory = inventory_with(cluster_secret=SECRET)
    assert "api_key" not in inventory.access()
    assert lockout(inventory, inventory.here) == ""


@pytest.mark.parametrize(
    "words, changes",
    [
        ("the playbooks (aether_api_key) and the keepers", {"api_key": "key-that-is-unknown"}),
        ("the playbooks (aether_api_key).", {"api_key": READER["key"]}),
        ("the keepers (aether_keeper_api_key)", {"keeper_api_key": "key-that-is-unknown"}),
    ],
)
def test_a_new_cluster_must_let_everybody_in(words, changes):
    said = refusal_of_a_new_cluster(**changes)
    assert words in said and "key-that" not in said


@pytest.mark.parametrize(
    "changes, of_host, code",
    [
        ({}, {}, None),
        ({"api_keys": []}, {}, None),
        ({"api_keys": [NEXT]}, {}, None),
        ({"api_keys": [NEXT], "api_key": NEXT["key"]}, {}, "key_lockout"),
        ({"api_keys": [NEXT], "api_key": NEXT["key"]}, {"active": False}, None),
        ({"api_keys": [NEXT], "api_key": ADMIN["key"]}, {}, "key_lockout"),
        ({"api_keys": [{**ADMIN, "key": "short"}]}, {}, "configuration"),
        ({"cluster_secret": ""}, {}, "configuration"),
        ({}, {"secret_digest": digest("another")}, "other_secret"),
    ],
)
def test_what_the_role_writes_under_a_running_node(changes, of_host, code):
    inventory = inventory_with(**{"cluster_secret": SECRET, **changes})
    running = {"key_digests": [digest(ADMIN["key"])]}
    seen = {"active": True, "peers": [], "secret_digest": "", "credentials": running, **of_host}
    refusals = _aether_credentials.refusals(inventory, seen)
    assert next((refusal.code for refusal in refusals), None) == code
