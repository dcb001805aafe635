# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Two clusters in the inventory, the standby note, and what it means for other plays."""

import pytest
from ansible.errors import AnsibleError
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.host_state import HostState
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.standby import Standby
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster import standby
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.host import (
    Host,
    Settings,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.plan import Step
from ansible_collections.pragmatica.aether.plugins.module_utils.host.notes.standby import (
    NOTE,
    read_note,
    write_note,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory import variables
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.cluster import (
    Inventory,
    members_of,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.switchover.groups import Groups


def inventory(green=(), both=(), **of_task):
    shared = {"ansible_host": "machine", **dict(both)}
    hostvars = {
        "n1": shared,
        "g1": {**shared, "aether_group": "green", "aether_instance": "green", **dict(green)},
    }
    return Inventory(
        {
            **hostvars["g1"],
            "inventory_hostname": "g1",
            "hostvars": hostvars,
            "groups": {"aether_nodes": ["n1"], "green": ["g1"], "all": ["n1", "g1"]},
            "ansible_play_hosts_all": ["n1", "g1"],
            "aether_from": "aether_nodes",
            "aether_to": "green",
            **of_task,
        }
    )


def test_one_variable_keeps_two_nodes_on_a_host_apart():
    groups = Groups(inventory())
    assert [*groups.wrong_names(), *groups.wrong_settings()] == []
    assert members_of(inventory().nodes)[0]["endpoint"] == "g1=http://machine:8280"


@pytest.mark.parametrize(
    ("green", "both", "name"),
    [
        ({"aether_instance": "blue"}, {}, "aether_service_name"),
        ({}, {"aether_data_dir": "/data"}, "aether_data_dir"),
        ({"aether_install_dir": "/opt/aether/"}, {}, "aether_install_dir"),
        ({"aether_cluster_port": 8190}, {}, "aether_cluster_port"),
    ],
)
def test_a_shared_setting_is_named(green, both, name):
    assert name in next(Groups(inventory(green, both)).wrong_settings())


def test_a_role_does_not_use_the_service_of_the_other_instance():
    with pytest.raises(AnsibleError, match="check_inventory"):
        inventory(aether_service_name="aether")


@pytest.mark.parametrize(
    ("given", "words"),
    [
        ({"aether_to": ""}, "Name both clusters"),
        ({"aether_to": "Gren"}, "aether_to is Gren, but the inventory has no hosts"),
        ({"aether_from": "green"}, "are both green"),
        ({"aether_from": "all"}, "g1 is in both"),
        ({"ansible_play_hosts_all": ["g1"]}, "without --limit"),
    ],
)
def test_wrong_groups(given, words):
    assert words in next(Groups(inventory(**given)).wrong_names())


def test_the_default_group_keeps_the_name_of_its_saved_states():
    (variable,) = Groups(inventory()).missing_variables()
    assert variable == {"host": "n1", "name": "aether_cluster_name", "value": "aether"}


def test_a_new_setting_counts_for_a_standby_once_it_is_changed(monkeypatch):
    before = Groups(inventory()).request()
    for declared in (variables.options(), variables.of_role("aether_service")):
        monkeypatch.setitem(declared, "aether_new", {"type": "int", "default": 7})
    assert Groups(inventory({"aether_new": 7})).request() == before
    assert Groups(inventory({"aether_new": 8})).request() != before


def test_a_note_is_written_once(tmp_path):
    folder = str(tmp_path / "new")
    note = Standby("kept", "green")
    assert read_note(folder).gets_traffic
    assert [write_note(folder, note), write_note(folder, note)] == [True, False]
    assert read_note(folder) == note


@pytest.mark.parametrize("text", ["", "[1]", '{"phase": "unknown"}'])
def test_a_damaged_note_keeps_the_traffic_away(tmp_path, text):
    (tmp_path / NOTE).write_text(text)
    assert not read_note(str(tmp_path)).gets_traffic


def host(name, phase="", maintenance=None):
    """Without a phase, the host has never had a node."""
    note = {"phase": phase, "other": "green"}
    state = HostState(standby=note, peers=["n1"] if phase else [], other_nodes=["aether-green"])
    return Host(name, state=state, is_reached=True, settings=Settings(maintenance=maintenance))


def test_new_hosts_in_its_group_do_not_revive_a_stopped_cluster():
    assert standby.standby_of([host("n1", "stopped"), host("n2"), host("n3")]).is_stopped


@pytest.mark.parametrize(
    ("phase", "third", "words"),
    [
        ("kept", host("n3"), "would get traffic, too"),
        ("active", host("n3", "stopped"), "would get no traffic"),
        ("kept", host("n3", "kept", "reboot"), "aether_group=green"),
        ("kept", host("n3", "kept"), ""),
        ("active", host("n3", "active", "reboot"), ""),
        ("active", host("n3"), ""),
    ],
)
def test_steps_that_would_harm_clients_are_refused(phase, third, words):
    hosts = [host("n1", phase), host("n2", phase), third]
    refusals = list(standby.standby_refusals(hosts, [Step("n3", "join")]))
    assert [words in refusal.sentence for refusal in refusals] == ([True] if words else [])
