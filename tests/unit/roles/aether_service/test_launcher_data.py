# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The files that the launcher prepares for a founder, and for a joiner."""

from __future__ import annotations

import io
import shutil
import stat
import subprocess
from functools import partial
from pathlib import Path
from types import SimpleNamespace
from unittest import mock
from zipfile import ZipFile

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.archive.declarations import (
    read_backup,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.archive.inheritance import (
    check_packed,
    pack,
    places_to_inherit,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.archive.segments import Sealed
from ansible_collections.pragmatica.aether.plugins.module_utils.archive.snapshots import Snapshot
from support.files.node_logs import (
    EVENTS,
    LIFE,
    ORDERS,
    Node,
    backup,
    declaration,
    folder_of,
    read_log,
)
from support.hosts.launched_hosts import simulated_launcher

STORED = Path(__file__).parents[3] / "stored/archive-1.sqlite.gz"
FOUNDERS = ("app-1", "app-2", "app-3")


@pytest.fixture
def prepare(tmp_path, monkeypatch):
    """Return a function that gives the launcher's part, for a node with these variables."""

    def prepare(path="storage/backup", restore="auto"):
        monkeypatch.setenv("AETHER_BACKUP_PATH", str(tmp_path / path))
        monkeypatch.setenv("AETHER_BACKUP_RESTORE", restore)
        data = simulated_launcher().data.Data(tmp_path, tmp_path / "none.jar")
        data.seed.parent.mkdir(0o700, exist_ok=True)
        shutil.copy(STORED, data.seed)
        return data

    return prepare


def process(folder, node_id):
    return simulated_launcher().processes.Process(folder, node_id)


def committed(folder):
    command = ["git", "show", "HEAD:kv-backup.txt"]
    return subprocess.run(command, cwd=folder / "kv-backup", capture_output=True, text=True).stdout


def test_a_founder_gets_the_logs_and_a_backup_that_declares_them(prepare, tmp_path):
    assert prepare().prepare_founder("app-1-2", FOUNDERS) == 2
    founder = process(tmp_path, "app-1-2")
    assert read_log(founder.streams / "wal" / folder_of(EVENTS) / "0.wal") == [(0, b"a"), (1, b"b")]
    assert read_backup(committed(tmp_path / "storage/backup")).streams[ORDERS].life == LIFE
    about = founder.origin().about
    assert about.generation > 0
    assert (ORDERS in about.declared.streams, about.members) == (True, FOUNDERS)
    assert (tmp_path / "storage").stat().st_mode & stat.S_IXGRP, "the keeper gets through"


def test_a_users_backup_that_lacks_the_streams_gets_them(prepare, tmp_path):
    (tmp_path / "mine/kv-backup").mkdir(parents=True)
    (tmp_path / "mine/kv-backup/kv-backup.txt").write_text(backup(declaration(ORDERS, life=1)))
    prepare("mine").prepare_founder("app-1-2", FOUNDERS)
    assert read_backup(committed(tmp_path / "mine")).streams[ORDERS].life == LIFE


def test_a_user_who_wants_a_fresh_cluster_gets_no_logs(prepare, tmp_path):
    assert prepare("mine", "fresh").prepare_founder("app-1-2", FOUNDERS) == 0
    assert process(tmp_path, "app-1-2").origin().backup == ""


def test_a_joiner_has_neither_logs_nor_an_outdated_backup(prepare, tmp_path):
    data = prepare()
    data.prepare_founder("app-1-2", FOUNDERS)
    data.prepare_joiner("app-1-3", FOUNDERS, 99, inherit=lambda _process: None)
    joiner = process(tmp_path, "app-1-3")
    assert (joiner.origin().about.generation, joiner.places()) == (99, [])
    assert not (tmp_path / "storage/backup").exists()


def holder_with(folder, node_id, *numbers, payload=b"b"):
    """A running node whose logs have lost their first record, which is sealed."""
    node = Node(folder / node_id, node_id)
    for number in numbers:
        log = node.log(EVENTS, number)
        log.append(b"a", payload)
        log.seal(1)
    node.log(ORDERS).append(b"Aether can copy this one.")
    return process(folder / node_id, node_id)


def test_a_joiner_on_a_new_host_gets_each_old_log_from_its_owner(prepare, tmp_path):
    program = simulated_launcher()
    holders = {
        "app-1-1": holder_with(tmp_path, "app-1-1", 0, 1, payload=b"of app-1"),
        "app-2-1": holder_with(tmp_path, "app-2-1", 0, 1, 2, payload=b"of app-2"),
    }

    def fetch_logs(_listed, node_id, without, target):
        if node_id not in holders:
            raise ConnectionRefusedError
        places = [p for p in places_to_inherit(holders[node_id]) if p.identity not in without]
        with open(target, "wb") as file:
            pack(holders[node_id], places, file)

    owners = {f"{EVENTS}:0": "app-2-1", f"{EVENTS}:1": "app-1-1"}
    members = SimpleNamespace(owners=lambda _live: owners, fetch_logs=fetch_logs)
    listed = [program.files.Listed(name, "", "", "") for name in FOUNDERS]
    files = SimpleNamespace(folder=tmp_path, members=lambda: listed)
    launcher = program.main.Launcher("app-4", files, SimpleNamespace(folder=tmp_path), members)
    inherit = partial(launcher._inherit, ["app-3-1", *holders])
    with mock.patch.object(program.main, "say"):
        assert prepare().prepare_joiner("app-4-2", FOUNDERS, 0, inherit) == 3

    joiner = process(tmp_path, "app-4-2")
    logs = [read_log(joiner.log_of(place)) for place in joiner.places()]
    assert logs == [[(1, b"of app-2")], [(1, b"of app-1")], [(1, b"of app-2")]]
    for place in joiner.places():
        sealed = Sealed(joiner.streams, place).records(0, 1)
        assert [record.payload for record in sealed] == [b"a"]
    assert sorted(joiner.origin().inherited) == [f"{EVENTS}:{number}" for number in range(3)]


@pytest.mark.parametrize(("started_in", "count"), [(None, 1), (0, 0)], ids=["0.16.0", "later"])
def test_only_a_node_that_no_keeper_could_read_hands_on_its_own_logs(
    prepare, tmp_path, started_in, count
):
    log = Node(tmp_path, "app-1-1", generation=started_in).log(EVENTS)
    log.append(b"a", b"b")
    log.seal(1, deletes=True)
    assert prepare().prepare_joiner("app-1-2", FOUNDERS, 0, lambda _process: None) == count
    joiner = process(tmp_path, "app-1-2")
    assert [Sealed(joiner.streams, place).floor for place in joiner.places()] == [1] * count


def test_a_torn_transfer_gives_no_log(tmp_path):
    holder = holder_with(tmp_path, "app-1-1", 0)
    whole = io.BytesIO()
    pack(holder, places_to_inherit(holder), whole)
    (tmp_path / "torn").write_bytes(whole.getvalue()[:-30])
    with pytest.raises(OSError, match="cannot be unpacked"):
        check_packed(tmp_path / "torn")


@pytest.mark.parametrize("name", ["../../used-ids", "/etc/passwd"])
def test_a_holder_writes_only_into_the_folder_of_the_streams(tmp_path, name):
    with ZipFile(tmp_path / "logs", "w") as packed:
        packed.writestr("snapshot", "")
        packed.writestr(name, "")
    with pytest.raises(OSError, match="a name is wrong"):
        check_packed(tmp_path / "logs")


@pytest.mark.parametrize(("generation", "inherits"), [(0, True), (5, False)])
def test_the_names_of_a_content_store_stay_in_their_cluster(
    prepare, tmp_path, generation, inherits
):
    Node(tmp_path, "app-1-1")
    named = Snapshot({"logo.png": "0" * 64})
    named.write(process(tmp_path, "app-1-1").content, "app-1-1")
    prepare().prepare_joiner("app-1-2", FOUNDERS, generation, inherit=lambda _process: None)
    assert (Snapshot.of(process(tmp_path, "app-1-2").content) == named) is inherits
