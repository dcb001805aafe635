# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keepers restore any text unchanged, and live in peace with those of 0.14.0, which change some."""

from __future__ import annotations

import shutil
import sys
import time

import pytest
from support.clusters.exact_text import KEY, SHOP, fill, shown
from support.files.stored_states import STORED, write
from support.hosts.keeper_hosts import Hosts, keeper_program, shorten_waits
from support.plays.former_release import former_release

pytestmark = pytest.mark.lengthy

RELEASE = "ebaede5f"  # 0.14.0
VALUE = "a\tb\n\U0001f469\u200d\U0001f4bb"
AS_0_14_READS = "a b \U0001f469\ufffd\U0001f4bb"


@pytest.mark.parametrize("seed", [3, 4])
def test_keepers_restore_what_they_have_saved(seed, program, tmp_path, monkeypatch, capsys):
    shorten_waits(monkeypatch)
    monkeypatch.setenv("AETHER_API_KEY", KEY)
    with Hosts(program, tmp_path) as hosts:
        for keeper in hosts.keepers.values():
            keeper.host.config.options["api_key"] = KEY
        blueprint = fill(hosts.cluster, seed)
        before = shown(hosts.cluster)
        hosts.settle()
        versions = hosts.versions()
        hosts.restart_cluster()
        hosts.rounds_until(hosts.running)
        hosts.settle()
        assert [shown(hosts.cluster, node) for node in hosts.cluster.ids] == [before] * 3
        assert hosts.versions()["n1"][1] == versions["n1"][1]
        assert hosts.keepers["n1"].host.shelf.copy.text(SHOP) == blueprint
    journal = capsys.readouterr().err
    assert "Restored from" in journal and KEY not in journal and "sesame" not in journal
    assert journal.replace("\n", "").isprintable()


@pytest.fixture(scope="module")
def earlier_files(tmp_path_factory):
    collections = tmp_path_factory.mktemp("earlier")
    former_release(collections, RELEASE)
    root = collections / "ansible_collections/pragmatica/aether"
    shutil.copytree(root / "plugins/module_utils", root / "roles/aether_keeper/files/aether")
    return root / "roles/aether_keeper/files"


def test_stored_states_have_the_same_checksums_in_both_releases(program, earlier_files):
    def checksums():
        read, digest = (
            sys.modules["aether.saving.saved"].read,
            sys.modules["aether.saving.state"].digest,
        )
        return [digest(read(str(path.parent)).state) for path in STORED.rglob("manifest.json")]

    with keeper_program(earlier_files, lay_out=lambda *_: None):
        earlier = checksums()
    assert checksums() == earlier and len(earlier) > 10


@pytest.fixture
def mixed(program, earlier_files, tmp_path, monkeypatch):
    """Hosts whose keepers of 0.14.0 have saved VALUE. ``update`` gives some the present one."""
    shorten_waits(monkeypatch)
    unused = str(tmp_path / "unused")  # only those keepers have these settings
    present_keepers = sys.modules["aether.saving.keepers"]
    with keeper_program(earlier_files, lay_out=lambda *_: None) as earlier:
        shorten_waits(monkeypatch)
        hosts = Hosts(earlier, tmp_path, data=unused, start_environment=unused)
        keepers_of = sys.modules["aether.saving.keepers"].keepers_of
        monkeypatch.setattr(present_keepers, "keepers_of", keepers_of)
        with hosts:
            write(hosts.cluster, "/config", {"key": "text", "value": VALUE})
            hosts.fill()
            assert hosts.saved("n1").overrides["text"] == AS_0_14_READS
            yield hosts


def update(hosts, program, nodes):
    hosts.program = program
    for node in nodes:
        hosts.start_again(node)


def assert_calm(hosts, value):
    """After a few rounds, no keeper saves again, and none has written to the cluster."""
    seen = []
    for _round in range(6):
        for keeper in hosts.keepers.values():
            keeper.saved_state.is_final = False  # it reads the whole state
            keeper.saved_state._shown = keeper.saved_state._shown[0], float("-inf")  # no patience
        hosts.round()
        seen.append(hosts.versions())
        time.sleep(0.03)
    assert seen[2:] == seen[-1:] * 4
    assert {shown(hosts.cluster, node)[0]["text"] for node in hosts.cluster.ids} == {value}


@pytest.mark.parametrize("updated", [["n1"], ["n2", "n3"]])
def test_keepers_of_two_releases_do_not_fight(mixed, program, updated):
    update(mixed, program, updated)
    assert_calm(mixed, VALUE)
    assert {mixed.saved(node).overrides["text"] for node in updated} == {VALUE}

    write(mixed.cluster, "/config", {"key": "greeting", "value": "changed"})
    assert_calm(mixed, VALUE)
    greetings = [mixed.saved(node).overrides["greeting"] for node in mixed.cluster.ids]
    assert greetings.count("changed") >= 2

    # After a power cut, the cluster gets what most keepers have read.
    mixed.restart_cluster()
    mixed.rounds_until(mixed.running)
    restored = VALUE if len(updated) > 1 else AS_0_14_READS
    assert_calm(mixed, restored)
    assert shown(mixed.cluster)[0]["greeting"] == "changed"

    update(mixed, program, mixed.cluster.ids)
    mixed.settle()
    assert {mixed.saved(node).overrides["text"] for node in mixed.cluster.ids} == {restored}
