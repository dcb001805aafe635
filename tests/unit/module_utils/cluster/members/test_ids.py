# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The number at the end of a member's name is never taken for the number of a process."""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.names import is_node_id
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members import ids
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory import cluster
from support.plays.rc4_plays import Site

NAMES = ["app-1", "node-1-2", "db01.example.org", "10.0.0.1", "vm-999999999999"]


@pytest.fixture
def site():
    formed = Site(len(NAMES))
    formed.names = list(NAMES)
    formed.play()
    formed.world.advance(100)
    return formed


@pytest.mark.parametrize("name", NAMES)
def test_only_a_unit_without_the_adapter_has_ids_of_processes(name):
    assert ids.name_in_unit(f"{name}:10.0.0.7:8090", lacks_adapter=False) == name
    assert ids.name_in_unit(f"{name}-7:10.0.0.7:8090", lacks_adapter=True) == name


def test_a_fresh_number_follows_the_used_ids_and_not_the_names():
    assert ids.fresh_number([], NAMES) == 1
    assert ids.fresh_number(["app-1-4"], NAMES) == 5


def test_a_fresh_id_is_not_the_name_of_another_member():
    assert ids.fresh_number([], ["app", "app-1", "app-2"]) == 3


def test_each_id_of_the_longest_name_is_valid():
    name = "a" * cluster.LONGEST_NAME
    assert is_node_id(ids.id_of(name, 10**12 - 1))
    members = [{"host": host, "id": host, "address": "10.0.0.1"} for host in (name, name + "a")]
    assert list(cluster.wrong_members(members)) == [name + "a"]


@pytest.mark.lengthy
def test_members_with_any_name_form_and_restart(site):
    site.play("restart")
    assert site.is_whole()


@pytest.mark.lengthy
def test_a_refusal_has_the_whole_name_of_a_member_that_the_inventory_lacks(site):
    site.shut_down(*NAMES)
    site.names.remove("node-1-2")
    with pytest.raises(AetherError, match=r"The inventory lacks node-1-2\."):
        site.plan()
