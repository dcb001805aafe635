# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A value with what a file, a vault or a form adds to it works. Else the cause is named."""

from __future__ import annotations

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible.template import trust_as_template
from ansible_collections.pragmatica.aether.plugins.filter.filters import uses_facts
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.variables import (
    HostVariables,
    corrected,
    options,
    typed,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.node_files import NodeFiles
from support.plays.hostvars import HostVars

SUM = "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"
PEM = "-----BEGIN KEY-----\nAAAA\n-----END KEY-----\n"


def of_host(**given):
    found = HostVars(n1={name: trust_as_template(text) for name, text in given.items()})
    found._loader = DataLoader()
    return found


@pytest.mark.parametrize("form", ["%s\n", "%s\r\n", "\ufeff%s", " %s\u00a0", '"%s"', "'%s'\n"])
def test_every_variable_with_a_default_takes_it_in_this_form(form):
    simple = {
        name: option["default"]
        for name, option in options().items()
        if option["type"] not in ("list", "dict") and option.get("default") not in (None, "")
    }
    found = {name: typed(name, form % value) for name, value in simple.items()}
    assert len(simple) > 100 and found == {name: typed(name, v) for name, v in simple.items()}


@pytest.mark.parametrize(
    ("name", "given", "value"),
    [
        ("aether_cluster_secret", "\ufeff 'a secret' \r\n", " 'a secret' "),
        ("aether_extra_env", {"TOKEN": '"a" \n'}, {"TOKEN": '"a" '}),
        ("aether_check_headers", {"Authorization": "Bearer a\n"}, {"Authorization": "Bearer a"}),
        ("aether_config", {"a": {"key": PEM, "end": "\n"}}, {"a": {"key": PEM, "end": "\n"}}),
        ("aether_remove", "n4\r\nn5\r\n", "n4,n5"),
        ("aether_window", " \n", None),
        ("aether_jar_sha256", SUM + "  target/aether-node.jar\n", SUM),
        ("aether_jar_sha256", "SHA2-256(aether-node.jar)= " + SUM.upper(), SUM),
        ("aether_jar_sha256", "sha256:" + SUM, SUM),
    ],
)
def test_only_what_was_added_is_taken_off(name, given, value):
    assert typed(name, given) == value


@pytest.mark.parametrize("given", [SUM[:40], "%s a.jar\n%s b.jar" % (SUM, SUM[::-1])])
def test_what_is_not_one_checksum_is_refused(given):
    with pytest.raises(ValueError, match="64 hexadecimal digits of one sha256"):
        typed("aether_jar_sha256", given)


def test_a_secret_of_a_vault_reaches_the_node_without_its_line_end():
    node = NodeFiles({"aether_config": {"app": {"mail": {"password": "Mail-Pw-55511\n"}}}})
    assert node.environment["AETHER_APP_MAIL_PASSWORD"] == "Mail-Pw-55511"
    assert "Mail-Pw" not in node.configuration.toml


def test_tasks_that_read_a_variable_themselves_get_its_value_but_no_secret_is_set_anew():
    given = {"aether_user": "svc\n", "aether_jar_sha256": SUM + "  a.jar", "aether_api_key": "k\n"}
    assert corrected(given) == {"aether_user": "svc", "aether_jar_sha256": SUM}
    host = of_host(aether_user="{{ name }} ", aether_api_key="{{ name }}\r", name="svc")
    assert HostVariables(host, "n1").additions(host["n1"]) == {"aether_user": "svc"}


@pytest.mark.parametrize(
    ("template", "cause"),
    [
        ("{{ lookup('file', 'Xy7.txt') }}", "a lookup may fail"),
        ("{{ lookup('pipe', 'exit 1 # Xy7') }}", "a lookup may fail"),
        ("{{ vault_Xy7 }}", "a variable that is not set"),
        ("Xy7{{", "!unsafe"),
    ],
)
def test_the_cause_is_named_and_never_the_value(template, cause):
    why = HostVariables(of_host(aether_api_key=template), "n1").wrong("aether_api_key")
    assert cause in why and "Xy7" not in why


@pytest.mark.parametrize(
    ("address", "gathers"),
    [
        ("{{ ansible_facts.eth0.ipv4.address }}", True),
        ("{{ ansible_eth0.ipv4.address }}", True),
        ("{{ through }}", True),
        ("{{ ansible_facts.eth0.ipv4.address | default('192.0.2.1') }}", True),
        ("{{ ansible_host }}", False),
    ],
)
def test_facts_of_a_cache_are_gathered_again_if_the_inventory_uses_them(address, gathers):
    host = of_host(aether_address=address, through="{{ ansible_eth0.ipv4.address }}")
    card = {"ipv4": {"address": "192.0.2.7"}}
    host["n1"].update(ansible_facts={"eth0": card}, ansible_eth0=card, ansible_host="192.0.2.1")
    assert uses_facts("n1", host, False) is uses_facts("n1", host, True) is gathers
