# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The roles know the order of a play's hosts, and which of them a condition lets pass."""

from __future__ import annotations

from types import SimpleNamespace

import pytest
from ansible import template
from ansible.inventory.manager import InventoryManager
from ansible.parsing.dataloader import DataLoader
from ansible_collections.pragmatica.aether.plugins.plugin_utils.ansible_compat import keywords
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run import play_hosts

HOSTS = ["n2", "n3", "n1"]
trusted = getattr(template, "trust_as_template", str)  # since ansible-core 2.19


@pytest.mark.parametrize("order", ["inventory", "reverse_inventory", "sorted", "reverse_sorted"])
def test_the_order_is_that_of_ansible(monkeypatch, order):
    inventory = InventoryManager(DataLoader(), parse=False)
    for host in HOSTS:
        inventory.add_host(host, "all")
    monkeypatch.setattr(play_hosts, "play_keywords", lambda: keywords.PlayKeywords(order=order))
    expected = [host.name for host in inventory.get_hosts("all", order=order)]
    assert play_hosts.in_play_order(HOSTS) == expected


@pytest.mark.parametrize(
    ("conditions", "passes"),
    [
        (["ansible_facts.os_family | default('') != 'RedHat'"], None),
        (["ansible_os_family is not defined"], None),
        (["ansible_ec2_tags | default({}) == {}"], None),
        (["ansible_facts.os_family is defined"], None),
        (["'nginx' not in packages | default([])"], None),
        (["is_debian"], None),
        (["own is not defined"], None),
        (["inventory_hostname in ansible_play_batch"], None),
        (["ansible_os_family is not defined", "env == 'test'"], False),
        (["env == 'production'", "ansible_host is defined"], True),
        (["not is_frozen | default(false)"], True),
        (["is_canary | default(false)"], False),
    ],
)
def test_a_condition_on_facts_is_uncertain_for_a_later_host(monkeypatch, conditions, passes):
    assert passes_on_n2(monkeypatch, conditions, {"ansible_facts": {}}) is passes


@pytest.mark.parametrize(
    ("condition", "passes"),
    [
        ("ansible_facts.os_family != 'RedHat'", False),
        ("ansible_facts['os_family'] == 'RedHat'", True),
        ("ansible_os_family == 'RedHat'", True),
        ("is_debian", False),
        ("ansible_local.skips is not defined", True),
        ("ansible_facts.os_family == 'RedHat' and ansible_facts.packages is not defined", None),
        ("ansible_facts.services is not defined", None),
    ],
)
def test_facts_that_a_later_host_has_are_evaluated(monkeypatch, condition, passes):
    facts = {"os_family": "RedHat", "ansible_local": {}}
    gathered = {"ansible_facts": facts, "ansible_os_family": "RedHat", "ansible_local": {}}
    assert passes_on_n2(monkeypatch, [condition], gathered) is passes


def passes_on_n2(monkeypatch, conditions, gathered):
    shared = {
        "ansible_host": "127.0.0.1",
        "ansible_play_batch": ["n1"],
        "env": "production",
        "is_debian": trusted("{{ ansible_os_family | default('Debian') == 'Debian' }}"),
    }
    facts = {"os_family": "Debian", "env": {}, "packages": {}}
    first = {"ansible_facts": facts, "ansible_os_family": "Debian", "packages": {}, "own": {}}
    variables = {
        "n1": {**shared, **first, "inventory_hostname": "n1"},
        "n2": {**shared, **gathered, "inventory_hostname": "n2"},
    }
    running = SimpleNamespace(
        task=SimpleNamespace(when=map(trusted, conditions), get_first_parent_include=lambda: None),
        play=SimpleNamespace(get_loader=DataLoader),
        on_host=variables.get,
        facts_set_on=lambda _host: {"own": {}},
    )
    monkeypatch.setattr(keywords, "running_task", lambda: running)
    return keywords.passes_conditions("n2", variables["n1"])
