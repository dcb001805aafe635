# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Values of the inventory get the types of their specs, whatever form they come in."""

from __future__ import annotations

import os
import subprocess
import sys
from types import SimpleNamespace

import pytest
from ansible.errors import AnsibleError
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory import cluster_group
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.cluster import members
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.java_options import (
    java_options,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.monitoring import watching
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.variables import (
    FACTS,
    TYPES,
    HostVariables,
    correct_answers,
    corrected,
    options,
    typed,
    wrong_variables,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.plain import plain
from support.plays.hostvars import HostVars


def test_a_value_that_is_no_choice_is_refused():
    assert typed("aether_state_allow", "counts, orphan") == ["counts", "orphan"]
    with pytest.raises(ValueError, match="Use always or if_required or never"):
        typed("aether_reboot", "sometimes")


@pytest.mark.lengthy
def test_filters_load_in_a_task():
    """Its process has no input. A play of one's own may use none of them before."""
    module = "ansible_collections.pragmatica.aether.plugins.filter.filters"
    code = "import sys; sys.stdin.close(); import " + module
    path = {"PYTHONPATH": os.environ["ANSIBLE_COLLECTIONS_PATH"]}
    subprocess.run([sys.executable, "-c", code], env={**os.environ, **path}, check=True)


class VaultText:
    """What a text of ``!vault`` is before ansible-core 2.19: a sequence, and no str."""

    def __str__(self):
        return "ops-key"

    def __iter__(self):
        return iter("ops-key")

    def casefold(self):
        return "ops-key"


@pytest.mark.parametrize(
    "name, given, value",
    [
        ("aether_cluster_port", "08090", 8090),
        ("aether_cluster_port", " 8090 ", 8090),
        ("aether_cluster_port", "", None),
        ("aether_ready_timeout", "90", 90.0),
        ("aether_tls", "no", False),
        ("aether_node_id", 7, "7"),
        ("aether_preflight_accept", "clock, size", ["clock", "size"]),
        ("aether_preflight_accept", '["clock"]', ["clock"]),
        ("aether_java_options", '["-p", "/opt/my mods"]', ["-p", "/opt/my mods"]),
        ("aether_remove", ["n4", "n5"], "n4,n5"),
        ("aether_remove", "n4, n5", "n4,n5"),
        ("aether_confirm_dead", "[n4, n5]", "n4,n5"),
        ("aether_gc", "ZGC", "zgc"),
        ("aether_environment", "k8s", "kubernetes"),
        ("aether_extra_env", "A=1 B=2", {"A": "1", "B": "2"}),
        ("aether_api_key", VaultText(), "ops-key"),
    ],
)
def test_a_value_gets_the_type_of_its_variable(name, given, value):
    found = typed(name, given)
    assert (found, type(found)) == (value, type(value))


def test_an_empty_answer_is_none():
    """It stands for the default where the inventory has a value, as in aether_window=''."""
    given = {"aether_ready_timeout": "", "aether_old_host": None, "aether_window": "", "own": ""}
    given.update(aether_remove=["n4", "n5"], aether_balancer_checks="", aether_heap="1g")
    given.update(aether_state_allow="counts, orphan", aether_jars="{{ jars }}")
    hosts = {"n1": {"aether_window": "22:00-04:00", "aether_balancer_checks": 2}}
    correct_answers(given, options(), HostVars(hosts))
    assert given == {
        "aether_state_allow": ["counts", "orphan"],
        "aether_heap": "1g",
        "aether_jars": "{{ jars }}",
        "aether_remove": "n4,n5",
        "aether_balancer_checks": 5,
        "aether_window": "",
        "own": "",
    }


@pytest.mark.parametrize(
    "name, given",
    [
        ("aether_cluster_port", "web"),
        ("aether_cluster_port", True),
        ("aether_cluster_port", 80.5),
        ("aether_ready_timeout", "soon"),
        ("aether_tls", "perhaps"),
        ("aether_heap", ["512m"]),
        ("aether_api_keys", "[{"),
        ("aether_api_keys", ["a-key-without-a-name"]),
        ("aether_extra_env", "A"),
        ("aether_java_options", "-Xss1m shop"),
    ],
)
def test_a_value_of_another_type_is_refused(name, given):
    with pytest.raises(ValueError):
        typed(name, given)


def test_every_type_of_the_specs_is_known():
    assert {option["type"] for option in options().values()} == set(TYPES)


@pytest.mark.parametrize(
    "given, arguments",
    [
        ("-Xss512k -Dx=y", ["-Xss512k", "-Dx=y"]),
        ("'-Dtitle=My shop' -Xss1m", ["-Dtitle=My shop", "-Xss1m"]),
        (["-Xms64m -XX:+AlwaysPreTouch"], ["-Xms64m", "-XX:+AlwaysPreTouch"]),
        (["-Dtitle=My shop"], ["-Dtitle=My shop"]),
        (["-Dx=-Xmx64m -Xss1m"], ["-Dx=-Xmx64m -Xss1m"]),
        (["-XX:OnError=curl -X POST http://a/b"], ["-XX:OnError=curl -X POST http://a/b"]),
        (["-javaagent:/opt/my agent.jar"], ["-javaagent:/opt/my agent.jar"]),
        (["-p", "/opt/mods"], ["-p", "/opt/mods"]),
        ("-p /opt/mods -ea", ["-p", "/opt/mods", "-ea"]),
        (
            ["--add-opens java.base/java.lang=ALL-UNNAMED", "-ea"],
            ["--add-opens", "java.base/java.lang=ALL-UNNAMED", "-ea"],
        ),
        (["", "-ea"], ["-ea"]),
    ],
)
def test_java_options_as_text_and_as_list(given, arguments):
    assert java_options(given) == arguments


def test_plain_data_has_no_letters_for_a_text_of_a_vault():
    assert plain({"a": [VaultText()], 1: (b"b", 2.5)}) == {"a": ["ops-key"], "1": ["b", 2.5]}


class LockedText:
    """A text of ``!vault`` in a run without its password."""

    def __str__(self):
        raise AnsibleError("Attempting to decrypt but no vault secrets found.")

    def __eq__(self, other):
        return str(self) == other

    __hash__ = object.__hash__
    casefold = __iter__ = __str__


@pytest.mark.parametrize("name", ["aether_api_key", "aether_config", "aether_heap"])
def test_an_encrypted_variable_without_its_password_is_named(name):
    given = {name: LockedText()}
    assert corrected(given) == {}
    (refusal,) = wrong_variables([HostVariables({"a": given}, "a")], [name])
    assert refusal == f"{name} of a is encrypted. Give the right password with --ask-vault-pass"


def test_everything_that_cannot_be_used_is_said_at_once():
    hostvars = {
        "a": {"aether_cluster_port": "web"},
        "b": {"aether_cluster_port": "web", "aether_tls": "perhaps"},
    }
    with pytest.raises(AnsibleError) as refused:
        members(hostvars, ["a", "b"])
    assert "aether_cluster_port of a, b is 'web'. Use a whole number" in str(refused.value)
    assert "aether_tls of b is 'perhaps'" in str(refused.value)


def test_the_command_names_one_cluster_and_each_host_its_own(monkeypatch):
    """aether_group of the command line has the same value on every host."""

    class Manager:
        _extra_vars = {"aether_group": "staging"}

        def get_vars(self, host, include_hostvars):
            return {**{"p5": {"aether_group": "production"}, "s5": {}}[host], **self._extra_vars}

    inventory = SimpleNamespace(get_host=lambda host: host)
    hostvars = SimpleNamespace(_variable_manager=Manager(), _inventory=inventory, _loader=None)
    hostvars.raw_get = lambda host: {}
    monkeypatch.setattr(cluster_group, "given_by_command", lambda: True)
    assert watching(["p5", "s5"], hostvars, "staging") == ["s5"]
    assert watching(["p5", "s5"], hostvars) == ["p5", "s5"]


@pytest.mark.parametrize("fact", ["ansible_eth1.ipv4.address", "ansible_enp0s3", "ansible_facts.x"])
def test_a_variable_that_needs_facts(fact):
    assert FACTS.search("{{ %s }}" % fact)
    assert not FACTS.search("{{ ansible_host }}")


def test_an_ipv6_address_is_refused_because_the_product_cannot_read_it():
    with pytest.raises(
        AnsibleError, match="the address of fd00:77::11 is 'fd00:77::11'. Set aether_address"
    ):
        members({"fd00:77::11": {"aether_node_id": "n1"}}, ["fd00:77::11"])
    with pytest.raises(AnsibleError, match="the address of a is 'fd00:77::11'"):
        members({"a": {"ansible_host": "fd00:77::11"}}, ["a"])
    (member,) = members(
        {"a": {"ansible_host": "fd00:77::11", "aether_address": "a.example"}}, ["a"]
    )
    assert member["peer"] == "a:a.example:8090"
