# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The simulated node's backup and logs (docs/product.md 3 and 5)."""

from __future__ import annotations

import shutil

import pytest
from simrc4.disk import MemoryDisk, WrittenDisk
from simrc4.world import World
from support.files.node_logs import read_log

CLICKS = "/api/v1/streams/shop/clicks/1.0.0"


def form(world, folder, number, **environ):
    """Form a cluster whose nodes have their files in ``folder``."""
    peers = {f"{host}-{number}": host for host in ("n1", "n2", "n3")}
    for node_id, host in peers.items():
        backup = {"AETHER_BACKUP_ENABLED": "true", "AETHER_BACKUP_PATH": str(folder / host)}
        run = world.start_node(host, node_id, peers, environ={**backup, **environ})
        run.node.settings.storage_root = str(folder)
    world.advance(30)


def cluster_with_a_record(folder, disk=WrittenDisk):
    world = World()
    world.disks.default_factory = disk
    form(world, folder, 1)
    world.request("n1", "POST", CLICKS, {"partitions": 1})
    world.advance(10)
    world.request("n1", "POST", f"{CLICKS}/publish", {"data": "first"})
    return world


def test_the_leader_writes_the_backup_and_each_holder_its_log(tmp_path):
    cluster_with_a_record(tmp_path)
    (backup,) = tmp_path.glob("*/kv-backup/kv-backup.txt")
    assert " stream-config/shop:clicks:1.0.0\n" in backup.read_text()
    logs = list(tmp_path.glob("stream-segments/*/wal/shop:clicks:1.0.0@*/0.wal"))
    assert [read_log(log) for log in logs] == [[(0, b"first")]] * 3
    assert all(log.with_suffix(".epochs").exists() for log in logs)


def test_a_node_with_a_disk_in_memory_writes_nothing(tmp_path):
    cluster_with_a_record(tmp_path, MemoryDisk)
    assert not list(tmp_path.iterdir())


@pytest.mark.parametrize(
    ("has_logs", "restore", "events"),
    [(True, "auto", [{"offset": 0, "data": "first"}]), (False, "auto", []), (True, "fresh", None)],
)
def test_a_new_cluster_needs_the_backup_and_the_logs(tmp_path, has_logs, restore, events):
    world = cluster_with_a_record(tmp_path)
    world.kill(*world.running)
    if has_logs:
        shutil.copytree(tmp_path / "stream-segments/n1-1", tmp_path / "stream-segments/n1-2")
    form(world, tmp_path, 2, AETHER_BACKUP_RESTORE=restore)
    answer = world.request("n2", "GET", f"{CLICKS}/read/0")
    assert (answer.body.get("events", []) if answer.status == 200 else None) == events


def test_a_topic_has_no_groups():
    world = World()
    world.form()
    world.declare_stream("topic:shop:placed:1.0.0")
    assert not world.get("n2", "/topics/shop/placed/1.0.0/groups").get("groups")
    assert world.request("n2", "GET", "/api/v1/topics/shop/other/1.0.0/groups").status == 404
