# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The archive follows a node's logs, whatever Aether and the disk do to them."""

from __future__ import annotations

import random
import shutil
import sqlite3
from contextlib import closing
from dataclasses import replace
from types import SimpleNamespace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.archive import follower, retention
from ansible_collections.pragmatica.aether.plugins.module_utils.archive.errors import (
    ArchiveError,
    Damaged,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.archive.index import Place
from ansible_collections.pragmatica.aether.plugins.module_utils.archive.store import Store
from ansible_collections.pragmatica.aether.plugins.module_utils.host.installed.processes import (
    last_processes,
)
from support.files.node_logs import (
    EVENTS,
    ORDERS,
    Node,
    declaration,
    delete,
    fold,
    folder_of,
    timer,
    upsert,
)

OF_ORDERS, OF_EVENTS = Place(folder_of(ORDERS), 0), Place(folder_of(EVENTS), 0)


class Keeper:
    def __init__(self, folder):
        self.folder = folder
        self.follower = follower.Follower(folder / follower.FILE)

    def follow(self):
        return self.follower.follow(last_processes(str(self.folder)))

    def restart(self):
        self.follower.close()
        self.follower = follower.Follower(self.folder / follower.FILE)

    @property
    def store(self):
        return self.follower.store

    def entities(self):
        records = [record.payload for record in self.store.records(OF_ORDERS)]
        return fold([*self.store.parts(OF_ORDERS), *records])

    def events(self):
        return [(record.offset, record.payload) for record in self.store.records(OF_EVENTS)]


@pytest.fixture
def keeper(tmp_path, monkeypatch):
    monkeypatch.setattr(retention, "UNFOLDED", 4)
    keeper = Keeper(tmp_path)
    yield keeper
    keeper.follower.close()


@pytest.fixture
def node(tmp_path):
    node = Node(tmp_path, "app-1-1")
    node.declare(declaration(ORDERS), declaration(EVENTS))
    return node


def random_change(rng):
    key, token, body = b"k%d" % rng.randrange(6), b"t%d" % rng.randrange(2), rng.randbytes(5)
    timers = [timer(operation, key, token, body) for operation in (2, 2, 3, 4)]
    return rng.choice([upsert(key, body), upsert(key, body), delete(key), *timers])


@pytest.mark.parametrize("seed", range(30))
def test_it_ends_with_the_nodes_entities_after_torn_ends_cuts_and_absences(keeper, node, seed):
    rng, log, epoch = random.Random(seed), node.log(ORDERS), 1
    for _step in range(40):
        log.append(*(random_change(rng) for _change in range(rng.randint(1, 5))), epoch=epoch)
        event = rng.choice(["none", "none", "tear", "cut", "seal", "restart"])
        if event == "tear":
            log.tear(upsert(b"torn", b"never acknowledged"), rng.randrange(1, 50))
        if rng.random() < 0.6:
            keeper.follow()
            assert keeper.entities() == fold(log.payloads)
            assert keeper.store.count_entities() == len(fold(log.payloads)[0])
        log.repair()
        if event == "cut":
            log.cut_end(max(log.first, len(log.payloads) - rng.randint(1, 14)))
            epoch += 1
        elif event == "seal" and len(log.payloads) - log.first > 1:
            log.seal(rng.randrange(log.first + 1, len(log.payloads)))
        elif event == "restart":
            keeper.restart()
    log.append(upsert(b"last", b"1"), epoch=epoch)
    (copy,) = keeper.follow().copies
    assert keeper.entities() == fold(log.payloads)
    assert (copy.end, copy.has_gap) == (len(log.payloads), False)
    keeper.store.verify()


def test_a_new_owner_replaces_the_end_of_a_stream_even_with_as_many_bytes(keeper, node):
    log = node.log(EVENTS)
    log.append(b"a", b"b", b"c")
    keeper.follow()
    log.cut_end(1)
    log.append(b"x", b"c", epoch=2)
    keeper.follow()
    assert keeper.events() == [(0, b"a"), (1, b"x"), (2, b"c")]


def test_a_successor_that_is_still_catching_up_takes_nothing_away(keeper, node, tmp_path):
    log = node.log(EVENTS)
    log.append(b"a")
    log.append(b"b", b"c", epoch=2)
    Node(tmp_path, "app-1-2").log(EVENTS).append(b"a")
    keeper.follow()
    assert keeper.events() == [(0, b"a"), (1, b"b"), (2, b"c")]


def test_a_log_without_a_history_is_not_believed(keeper, node):
    log = node.log(EVENTS)
    log.append(b"a")
    log.path.with_suffix(".epochs").unlink()
    keeper.follow()
    assert keeper.events() == []


def test_deleted_records_of_a_keyspace_are_a_gap_until_a_checkpoint_has_them(keeper, node):
    log, other = node.log(ORDERS), node.log(ORDERS, 1)
    log.append(upsert(b"old", b"1"), timer(2, b"old", b"t", b"ring"))
    log.append(*(upsert(b"busy", b"%d" % n) for n in range(20)))
    other.append(*(upsert(b"other", b"%d" % n) for n in range(22)))
    other.checkpoint()
    log.seal(10, deletes=True)
    assert [copy.has_gap for copy in keeper.follow().copies] == [True, False]
    log.checkpoint()
    log.append(delete(b"busy"))
    keeper.follower.read_gaps_again()
    assert not any(copy.has_gap for copy in keeper.follow().copies)
    assert keeper.entities() == fold(log.payloads)


def test_a_changed_segment_is_a_gap(keeper, node):
    log = node.log(EVENTS)
    log.append(b"a", b"b", b"c")
    log.seal(2)
    (block,) = (path for path in node.streams.glob("segments/*/*/*"))
    block.write_bytes(block.read_bytes()[:-1] + b"x")
    assert [copy.has_gap for copy in keeper.follow().copies] == [True]


def test_a_stream_begins_where_aether_has_deleted_and_keeps_its_offsets(keeper, node):
    log = node.log(EVENTS)
    log.append(b"a", b"b", b"c")
    log.seal(2, deletes=True)
    keeper.follow()
    assert keeper.events() == [(2, b"c")]


@pytest.mark.parametrize(
    "is_old, most_records, kept",
    [(False, 2100, 2100), (False, 9000, 2200), (False, 2, 2048), (True, 9000, 2048)],
)
def test_a_stream_keeps_what_its_ring_holds_for_a_day(keeper, node, is_old, most_records, kept):
    node.declare(declaration(EVENTS, most_records=most_records, most_milliseconds=0))
    log = node.log(EVENTS)
    log.milliseconds = 1000 if is_old else int(follower.time.time() * 1000)
    log.append(*[b"x"] * 2200)
    keeper.follow()
    assert [offset for offset, _payload in keeper.events()] == list(range(2200 - kept, 2200))


def test_a_log_from_which_all_is_cut_is_read_from_its_sealed_records(keeper, node):
    log = node.log(EVENTS)
    log.append(b"a", b"b")
    log.seal(2)
    keeper.follow()
    assert keeper.events() == [(0, b"a"), (1, b"b")]


def test_an_empty_log_without_a_declaration_is_no_data(keeper, node):
    log = node.log("entity:other")
    assert keeper.follow().copies == ()
    log.append(upsert(b"k", b"1"))
    assert len(keeper.follow().copies) == 1


def test_a_deleted_stream_is_forgotten(keeper, node):
    log = node.log(EVENTS)
    log.append(b"a")
    keeper.follow()
    shutil.rmtree(log.path.parent)
    assert len(keeper.follow().copies) == 1  # the copy may only have moved
    node.declare(declaration(ORDERS), revision=111)
    assert keeper.follow().copies == ()


def test_a_new_cluster_gets_a_new_archive_and_the_previous_one_stays(keeper, node, tmp_path):
    node.log(EVENTS).append(b"old", b"older", epoch=9)
    keeper.follow()
    Node(tmp_path, "app-1-2", generation=5).log(EVENTS).append(b"new")
    assert keeper.follow().about.generation == 5
    assert keeper.events() == [(0, b"new")]
    with closing(Store(tmp_path / follower.PREVIOUS)) as previous:
        assert [record.payload for record in previous.records(OF_EVENTS)] == [b"old", b"older"]


def test_a_node_of_an_earlier_collection_is_named(keeper, tmp_path):
    Node(tmp_path, "app-1-1", generation=None).log(EVENTS).append(b"a")
    assert "rolling_restart" in keeper.follow().trouble


def test_it_leaves_the_last_room_of_the_disk_to_the_node(keeper, node, monkeypatch):
    node.log(EVENTS).append(b"a")
    monkeypatch.setattr(follower.shutil, "disk_usage", lambda _path: SimpleNamespace(free=2**20))
    with pytest.raises(ArchiveError, match="less than 256 MiB free"):
        keeper.follow()
    assert not keeper.store.copies


def test_it_stops_at_its_limit(keeper, node, monkeypatch):
    monkeypatch.setattr(follower, "LARGEST", 2**20)
    node.log(ORDERS).append(*(upsert(b"%d" % n, bytes(2**20)) for n in range(6)))
    with pytest.raises(ArchiveError, match="has reached its limit"):
        keeper.follow()
    assert keeper.store.copies[OF_ORDERS].end == 2


@pytest.mark.parametrize("record", [b"\x02\x00\x00\x00\x00\x00", b"\x01\x09\x00\x00\x00\x00", b""])
def test_an_unknown_record_is_refused(keeper, node, record):
    node.log(ORDERS).append(record, *[upsert(b"k", b"1")] * 9)
    with pytest.raises(ArchiveError, match="does not know"):
        keeper.follow()


@pytest.mark.parametrize(
    "change",
    [
        "UPDATE parts SET payload = x'00'",
        "UPDATE parts SET key = CAST(key || 'x' AS BLOB)",
        "DELETE FROM parts WHERE rowid = (SELECT min(rowid) FROM parts)",
        "UPDATE records SET milliseconds = 5",
        "DELETE FROM records WHERE rowid = (SELECT max(rowid) FROM records)",
        "UPDATE about SET json = CAST(replace(CAST(json AS TEXT), 'L1', 'L2') AS BLOB)",
        "DROP TABLE records",
    ],
)
def test_a_changed_archive_is_noticed(keeper, node, change):
    node.log(ORDERS).append(*(upsert(b"%d" % n, b"1") for n in range(20)))
    keeper.follow()
    with closing(sqlite3.connect(keeper.store.path)) as database, database:
        database.execute(change)
    with pytest.raises(Damaged), closing(Store(keeper.store.path)) as store:
        store.verify()


def test_an_archive_of_a_later_format_is_left_alone(keeper):
    with closing(sqlite3.connect(keeper.store.path)) as database:
        database.execute("PRAGMA user_version = 2")
    with pytest.raises(ArchiveError, match="newer version") as error:
        Store(keeper.store.path)
    assert not isinstance(error.value, Damaged)


def test_an_inherited_log_counts_as_held_once_it_has_grown(tmp_path):
    log = Node(tmp_path, "app-4-2").log(EVENTS)
    log.append(b"a")
    (process,) = last_processes(str(tmp_path))
    inherited = {OF_EVENTS.identity: process.size_of(OF_EVENTS)}
    process.note_origin(replace(process.origin(), inherited=inherited))
    keeper = Keeper(tmp_path)
    assert [(copy.end, copy.is_held) for copy in keeper.follow().copies] == [(1, False)]
    log.append(b"b")
    assert [(copy.end, copy.is_held) for copy in keeper.follow().copies] == [(2, True)]
