# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which key the exporter gets, and what a change of keys says about it."""

from __future__ import annotations

from base64 import b64encode

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.api.admin_key import (
    admin_key,
    viewer_key,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.installed.running import (
    text_of,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.system.systemd import (
    read_environment,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.cluster import Inventory
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.key_rotation import (
    lockout,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.exporter_files import (
    exporter_files,
)

ADMIN = {"key": "key-of-the-playbooks", "name": "ops", "role": "ADMIN"}
NEXT_ADMIN = {"key": "next-key-of-the-playbooks", "name": "next", "role": "ADMIN"}
OPERATOR = {"key": "key-of-the-pipeline", "name": "pipeline", "role": "OPERATOR"}
VIEWER = {"key": "key-of-the-reader", "name": "reader", "role": "VIEWER"}
NEXT_VIEWER = {"key": "next-key-of-the-reader", "name": "next"}
OFFICE = {"key": "key-of-the-office", "name": "office", "app_roles": ["admin"]}
GROUPS = {"aether_nodes": ["n1"], "aether_monitoring": ["m1"]}
SECRET = "a-secret-of-thirty-two-characters"


def secret_lines(own=None, **of_nodes):
    hostvars = {"n1": {f"aether_{name}": value for name, value in of_nodes.items()}}
    files = exporter_files(own or {}, hostvars, GROUPS, "aether_nodes", [])
    return text_of(next(file for file in files if file["path"].endswith("secrets.env")))


@pytest.mark.parametrize(
    ("keys", "used", "expected"),
    [
        ([ADMIN, VIEWER, OPERATOR], None, VIEWER),
        ([ADMIN, VIEWER], ADMIN, VIEWER),
        ([OPERATOR, ADMIN], ADMIN, OPERATOR),
        ([ADMIN, VIEWER, OFFICE], None, VIEWER),
        ([ADMIN, VIEWER, NEXT_VIEWER], None, NEXT_VIEWER),
        ([ADMIN, NEXT_ADMIN], NEXT_ADMIN, NEXT_ADMIN),
        ([ADMIN], None, ADMIN),
    ],
)
def test_the_exporter_gets_the_least_key(keys, used, expected):
    lines = secret_lines(api_keys=keys, api_key=used["key"] if used else "")
    assert read_environment(lines) == {"AETHER_API_KEY": expected["key"]}


def test_the_choice_of_the_user_stays(monkeypatch):
    monkeypatch.setenv("AETHER_API_KEY", ADMIN["key"])
    assert ADMIN["key"] not in secret_lines(api_keys=[ADMIN, VIEWER])
    own = {"aether_monitoring_api_key": ADMIN["key"]}
    assert ADMIN["key"] in secret_lines(own, api_keys=[ADMIN, VIEWER])


def test_it_never_gets_the_secret():
    assert SECRET not in secret_lines(api_keys=[ADMIN, VIEWER], cluster_secret=SECRET)
    assert SECRET not in secret_lines(api_keys=[ADMIN], cluster_secret=SECRET, tls=False)


@pytest.mark.parametrize("tls", [True, False])
@pytest.mark.parametrize(
    "given", [{}, {"api_keys": [ADMIN, OPERATOR]}, {"api_keys": [ADMIN], "api_key": ADMIN["key"]}]
)
def test_with_a_secret_it_gets_no_key_that_can_write(given, tls):
    lines = secret_lines(cluster_secret=SECRET, tls=tls, **given)
    assert read_environment(lines) == {"AETHER_API_KEY": viewer_key(SECRET)}
    assert viewer_key(SECRET) != admin_key(SECRET)


def test_a_listed_or_chosen_key_comes_before_that_of_the_secret():
    assert VIEWER["key"] in secret_lines(api_keys=[ADMIN, VIEWER], cluster_secret=SECRET)
    own = {"aether_monitoring_api_key": ADMIN["key"]}
    assert ADMIN["key"] in secret_lines(own, api_key=ADMIN["key"], cluster_secret=SECRET)


def refusal(lines_of_exporter, keys):
    own = {"aether_api_keys": keys, "aether_cluster_secret": SECRET}
    read = {"results": [{"item": "m1", "content": b64encode(lines_of_exporter.encode())}]}
    cluster = {"hostvars": {"n1": own, "m1": {}}, "groups": GROUPS, "inventory_hostname": "n1"}
    inventory = Inventory({**own, **cluster, "aether__exporter_secrets": read})
    return lockout(inventory, inventory.here, is_rotation=True)


def test_new_keys_are_refused_only_if_they_lock_the_exporter_out():
    keys = [ADMIN, VIEWER]
    assert refusal(secret_lines(cluster_secret=SECRET), keys) == ""
    assert refusal(secret_lines(api_keys=keys), keys) == ""
    assert "Rotate" in refusal(secret_lines(api_keys=keys), [ADMIN, NEXT_VIEWER])
