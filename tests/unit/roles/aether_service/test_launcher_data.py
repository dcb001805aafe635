# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The files that the launcher prepares for a founder, and for a joiner."""

from __future__ import annotations

import shutil
import stat
import subprocess
from pathlib import Path

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.archive.declarations import (
    read_backup,
)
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
    data.prepare_joiner("app-1-3", FOUNDERS, 99)
    joiner = process(tmp_path, "app-1-3")
    assert (joiner.origin().about.generation, joiner.places()) == (99, [])
    assert not (tmp_path / "storage/backup").exists()


@pytest.mark.parametrize(
    "sealed, deletes, generation, inherits",
    [(1, True, 0, True), (1, False, 0, True), (0, False, 0, False), (1, True, 5, False)],
)
def test_a_joiner_inherits_only_logs_of_its_cluster_that_aether_cannot_rebuild(
    prepare, tmp_path, sealed, deletes, generation, inherits
):
    log = Node(tmp_path, "app-1-1", generation=None).log(EVENTS)
    log.append(b"a", b"b")
    if sealed:
        log.seal(sealed, deletes)
    assert prepare().prepare_joiner("app-1-2", FOUNDERS, generation) is inherits
    joiner = process(tmp_path, "app-1-2")
    logs = [read_log(joiner.log_of(place)) for place in joiner.places()]
    assert logs == ([[(1, b"b")]] if inherits else [])
