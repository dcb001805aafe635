# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What is said of TLS and keys before anything is written: everything at once, and never a secret."""

from __future__ import annotations

from types import SimpleNamespace

import pytest
from ansible.playbook.play_context import PlayContext
from ansible.plugins.loader import connection_loader
from ansible_collections.pragmatica.aether.plugins.module_utils.host.config.config_rules import SHORTEST_SECRET, secret_findings
from ansible_collections.pragmatica.aether.plugins.module_utils.api.minting import open_keys
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.plugin_utils.hosts.facts import for_preflight
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.node_files import key_list
from ansible_collections.pragmatica.aether.plugins.module_utils.api.redaction import HIDDEN, scrubbed
from ansible_collections.pragmatica.aether.plugins.plugin_utils.operation_action import OperationAction
from ansible_collections.pragmatica.aether.plugins.plugin_utils.ansible_compat.connections import use_pipelining
from hypothesis import given
from hypothesis import strategies as st
from support.plays.host_variables import inventory

SECRET, KEY = "a secret of the cluster", "0123456789abcdef"
ADMIN = {"key": KEY, "name": "ops", "role": "ADMIN"}


def found(**given):
    usual = {"client_key": "", "cluster_secret": SECRET, "api_keys": []}
    return list(secret_findings({**usual, **given}))


@pytest.mark.parametrize("config", [{}, {"api_keys": [ADMIN]}, {"api_keys": [ADMIN, {"key": KEY + "2", "name": "reader"}]}])
def test_what_is_right(config):
    assert found(**config) == []


@pytest.mark.parametrize(("config", "parts"), [
    ({"cluster_secret": ""}, ["no node of this version starts without it"]),
    ({"cluster_secret": "short"}, ["needs %d characters or more" % SHORTEST_SECRET]),
    ({"cluster_secret": "${env:SOMETHING_LONG}"}, ["which Aether does not replace"]),
    *(({"api_keys": [ADMIN, entry]}, ["aether_api_keys: entry 2 needs"]) for entry in (
        ADMIN, dict(ADMIN, key="short"), dict(ADMIN, key=KEY + ":x"), dict(ADMIN, key=KEY + "2", name="a b"), dict(ADMIN, key=KEY + "4", role="ROOT"))),
    ({"cluster_secret": "short", "api_keys": [dict(ADMIN, role="OPERATOR")]}, ["characters or more", "no key with the role ADMIN"]),
])
def test_what_is_wrong_is_said_at_once(config, parts):
    sentences = found(**config)
    assert len(sentences) == len(parts) and all(any(part in sentence for sentence in sentences) for part in parts), sentences


@given(st.text(min_size=6), st.lists(st.fixed_dictionaries({"key": st.text(min_size=6), "name": st.text(), "role": st.sampled_from(["VIEWER", "ADMIN", "?"])}), max_size=4))
def test_no_sentence_has_a_secret_in_it(secret, keys):
    said = " ".join(found(cluster_secret=secret, api_keys=keys))
    fixed = " ".join(found(cluster_secret="\0" * len(secret), api_keys=[dict(k, key="\0" * len(k["key"])) for k in keys]))
    assert all(s not in said or s in fixed for s in [secret] + [k["key"] for k in keys])


def test_a_key_in_clear_is_for_its_owner_alone(tmp_path):
    texts = {
        "mine": ("-----BEGIN EC PRIVATE KEY-----\nMHc=\n", 0o600), "groups": ("-----BEGIN PRIVATE KEY-----\nMHc=\n", 0o640), "everybodys": ("-----BEGIN EC PRIVATE KEY-----\nMHc=\n", 0o644),
        "encrypted": ("-----BEGIN ENCRYPTED PRIVATE KEY-----\nMHc=\n", 0o644), "vault": ("$ANSIBLE_VAULT;1.1;AES256\n3330\n", 0o644), "certificate": ("-----BEGIN CERTIFICATE-----\nMHc=\n", 0o644),
    }
    for name, (text, mode) in texts.items():
        (tmp_path / name).write_text(text)
        (tmp_path / name).chmod(mode)
    paths = [str(tmp_path / name) for name in [*texts, "missing"]]
    assert open_keys([None, "", *paths]) == {str(tmp_path / "groups"): "0640", str(tmp_path / "everybodys"): "0644"}


def test_a_key_that_is_open_to_others_is_found_by_preflight(tmp_path):
    key = tmp_path / "client.key"
    key.write_text("-----BEGIN PRIVATE KEY-----\nMHc=\n")
    key.chmod(0o644)
    (entry,) = for_preflight(inventory({"n1": {"aether_client_key": str(key)}}))
    assert f"{key} has a private key, and other users" in " ".join(entry["errors"])




def test_what_an_operation_returns_on_the_controller_has_no_secret_in_it():
    secrets = {"sesame", "open sesame", "4711", ""}
    result = {"msg": "key open sesame is refused", "sesame": [("x", "sesame"), {"deep": "a sesame b"}], "port": 8080, "pin": 4711, "none": None, "changed": False}
    assert scrubbed(result, secrets) == {"msg": "key %s is refused" % HIDDEN, HIDDEN: [["x", HIDDEN], {"deep": "a %s b" % HIDDEN}], "port": 8080, "pin": HIDDEN, "none": None, "changed": False}
    assert scrubbed(result, set()) == dict(result, sesame=[["x", "sesame"], {"deep": "a sesame b"}])


@pytest.mark.parametrize("transport", ["local", "ssh"])
@pytest.mark.parametrize("variables", [{}, {"ansible_pipelining": False}, {"ansible_ssh_pipelining": False}])
def test_a_module_that_is_shipped_lies_in_no_file(transport, variables):
    """Unless a variable says so: what is not pipelined is written to a file on the controller first, keys included."""
    connection = connection_loader.get(transport, PlayContext(), "/dev/null")
    connection.set_options(direct={"pipelining": False})
    task = SimpleNamespace(async_val=0, check_mode=False, delegate_to=None)
    action = OperationAction(task, connection, PlayContext(), None, SimpleNamespace(available_variables=variables), None)
    assert not action._is_pipelining_enabled("new")
    use_pipelining(action)
    assert action._is_pipelining_enabled("new") == (not variables)


@pytest.mark.parametrize(
    ("roles", "written"),
    [(None, "service"), ([], "service"), ("admin", "admin"), (["b", "a", "b"], "b,a")],
)
def test_a_key_has_its_application_roles(roles, written):
    keys = [dict(ADMIN, app_roles=roles)]
    assert found(api_keys=keys) == []
    assert "%s:ops:%s:ADMIN" % (KEY, written) in key_list(keys)


@pytest.mark.parametrize("roles", [["a:ADMIN"], ["a;b"], "a,b", [""], [["a"]], {"a": 1}, 5])
def test_an_application_role_cannot_change_the_rest_of_its_key(roles):
    [sentence] = found(api_keys=[dict(ADMIN, app_roles=roles)])
    assert "entry 1 needs app_roles" in sentence
