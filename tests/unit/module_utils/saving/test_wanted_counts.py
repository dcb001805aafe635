# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A keeper saves the result of a change, and not the counts on its way."""

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.host.disk import Disk
from support.hosts.keeper_hosts import CART, QUICK, Hosts


@pytest.fixture
def hosts(program, tmp_path, monkeypatch):
    for name, value in QUICK.items():
        monkeypatch.setattr(name, value)
    with Hosts(program, tmp_path) as made:
        made.fill()
        yield made


def scale(hosts, count):
    hosts.cluster.post("n1", "/api/scale", {"artifact": CART, "instances": count})
    hosts.cluster.wait(lambda: hosts.active("n3") == count, "the instances")
    hosts.settle()


def note_drain(hosts, nodes, **note):
    for node in nodes:
        folder = hosts.folder / f"{node}-data"
        folder.mkdir(exist_ok=True)
        Disk("", "", "", data=str(folder)).write_drain({"node": "n3", **note})


def saved_counts(hosts):
    return {hosts.saved(node).counts[CART] for node in hosts.keepers}


def test_a_count_that_a_drain_has_lowered_is_not_saved_but_a_real_change_is(hosts):
    before = hosts.versions()
    note_drain(hosts, hosts.keepers, restore={CART: {"from": 2, "to": 1}})
    scale(hosts, 1)
    assert hosts.versions() == before
    hosts.cluster.post("n1", "/api/config", {"key": "greeting", "value": "good night"})
    hosts.rounds_until(lambda: hosts.saved("n3").overrides["greeting"] != "hello", "the save")
    assert saved_counts(hosts) == {2}
    note_drain(hosts, ["n1", "n2"], phase="ended")  # the host of n3 misses that
    hosts.settle()
    assert saved_counts(hosts) == {1}


@pytest.mark.parametrize("playbook_ends", [True, False])
def test_counts_are_saved_when_a_playbook_ends_or_leaves_them_alone(
    hosts, monkeypatch, playbook_ends
):
    monkeypatch.setattr("keeper.saved_state.is_locked", lambda _path: True)
    scale(hosts, 3)
    assert saved_counts(hosts) == {2}
    if playbook_ends:
        monkeypatch.setattr("keeper.saved_state.is_locked", lambda _path: False)
    else:
        monkeypatch.setattr("aether.saving.keeping.COUNTS_REST", 0.0)
    hosts.settle()
    assert saved_counts(hosts) == {3}


def test_an_upload_that_no_blueprint_names_is_not_saved(hosts):
    before = hosts.versions()
    path = "/repository/org/pragmatica/ansible/shop/1.0.0/shop-1.0.0-blueprint.jar"
    assert hosts.cluster.request("PUT", "n1", path, b"a blueprint")[0] == 201
    hosts.settle()
    assert hosts.versions() == before
    scale(hosts, 3)
    assert saved_counts(hosts) == {3}
    files = [file for file in (hosts.folder / "n1").rglob("*") if file.is_file()]
    assert not [file for file in files if "pragmatica.ansible" in file.name]
    assert not [file for file in files if b"pragmatica.ansible" in file.read_bytes()]
