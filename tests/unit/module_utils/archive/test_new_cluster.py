# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The data goes from the hosts' logs to the founders of a new cluster, or into a saved state."""

from __future__ import annotations

import gzip
import shutil
from contextlib import closing
from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.archive.assembly import unpacked
from ansible_collections.pragmatica.aether.plugins.module_utils.archive.follower import (
    FILE,
    Follower,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.archive.index import Cursor
from ansible_collections.pragmatica.aether.plugins.module_utils.archive.processes import (
    SEED,
    Process,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.archive.seeding import write_logs
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.options import with_defaults
from ansible_collections.pragmatica.aether.plugins.module_utils.host.disk import Disk, OwnDisks
from ansible_collections.pragmatica.aether.plugins.module_utils.host.installed.processes import (
    last_processes,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.data import archive
from support.files.node_logs import (
    EVENTS,
    ORDERS,
    PLACED,
    Node,
    declaration,
    delete,
    fold,
    folder_of,
    read_log,
    timer,
    upsert,
)

NAMES = ("app-1", "app-2", "db01.example.org")
CHANGES = upsert(b"a", b"1"), upsert(b"b", b"1"), timer(2, b"a", b"t"), delete(b"b")
STORED = Path(__file__).parents[3] / "stored/archive-1.sqlite.gz"


class Cluster:
    """Three hosts whose nodes have ended."""

    def __init__(self, folder, generation=0):
        self.folders = {name: folder / name for name in NAMES}
        self.nodes = {n: Node(self.folders[n], f"{n}-1", generation, NAMES) for n in NAMES}
        self.nodes["app-2"].declare(*map(declaration, (ORDERS, PLACED, EVENTS)))
        disks = {name: Disk("", "", str(path), str(path)) for name, path in self.folders.items()}
        self.session = SimpleNamespace(check_mode=False, folder=str(folder), disks=OwnDisks(disks))

    def write(self, stream, *payloads):
        logs = [node.log(stream) for node in self.nodes.values()]
        for log in logs:
            log.append(*payloads)
        return logs

    def archive_on(self, name, *cursors):
        """What the keeper does."""
        with closing(Follower(self.folders[name] / FILE)) as follower:
            about = follower.follow(last_processes(str(self.folders[name]))).about
            follower.store.note(replace(about, cursors=cursors))

    def run(self, state, **options):
        given = with_defaults(archive.ARGUMENT_SPEC, state=state, founders=NAMES, **options)
        return archive.run(given, self.session)

    def seed(self, **options):
        self.run("seeded", **options)
        return self.folders["app-1"] / SEED

    def found(self, **options):
        """Return the log of each stream, which all founders must have alike."""
        self.seed(**options)
        logs = []
        for folder in self.folders.values():
            founder = self.founder = Process(folder, "founder")
            with unpacked(folder / SEED) as seed:
                write_logs(seed, founder, is_next_release=False)
            logs.append({p.stream: founder.log_of(p).read_bytes() for p in founder.places()})
        assert logs[0] == logs[1] == logs[2]
        return {p.stream: read_log(founder.log_of(p)) for p in founder.places()}


@pytest.fixture
def cluster(tmp_path):
    return Cluster(tmp_path / "old")


def test_the_founders_get_the_longest_log_with_what_no_keeper_has_read_yet(cluster):
    logs = cluster.write(ORDERS, *CHANGES)
    cluster.archive_on("app-1")
    for log in logs[1:]:
        log.append(upsert(b"last", b"2"))
    offsets, payloads = zip(*cluster.found()[ORDERS])
    assert offsets == (0, 1, 2)
    assert fold(payloads) == fold(logs[1].payloads)


def test_a_topic_leaves_out_what_every_group_has_consumed(cluster):
    cluster.write(PLACED, b"a", b"b", b"c", b"d")
    cluster.archive_on("app-1", Cursor(PLACED, 0, "mail", 4, 0), Cursor(PLACED, 0, "bill", 1, 0))
    cluster.archive_on("app-2", Cursor(PLACED, 0, "bill", 2, 0))
    assert cluster.found()[PLACED] == [(0, b"c"), (1, b"d")]


def test_a_stream_keeps_its_offsets(cluster):
    for log in cluster.write(EVENTS, b"a", b"b", *[b"c"] * 1024):
        log.seal(2, deletes=True)
    assert cluster.found()[EVENTS] == [(offset, b"c") for offset in range(2, 1026)]
    snapshot = (cluster.founder.streams / "snapshots/snapshot-000001.dat").read_text()
    assert f"\nstream-floors/{folder_of(EVENTS)}/0/1|" in snapshot


@pytest.mark.parametrize("left", [0, 1, 1023])
def test_a_stream_with_too_few_records_for_a_replica_begins_again_with_consent(cluster, left):
    for log in cluster.write(EVENTS, b"a", b"b", *[b"c"] * left):
        log.seal(2, deletes=True)
    with pytest.raises(AetherError, match=r"The offsets of the stream .* begin again at 0"):
        cluster.seed()
    found = cluster.found(allow_data_loss=True).get(EVENTS, [])
    assert found == [(offset, b"c") for offset in range(left)]


def test_too_few_hosts_need_consent_and_no_founder_gets_a_file(cluster):
    cluster.write(ORDERS, *CHANGES)
    with pytest.raises(AetherError, match=r"Partition 0 of the keyspace orders.*data_loss"):
        cluster.seed(sources=["app-2"])
    assert not (cluster.folders["app-1"] / SEED).exists()
    assert ORDERS in cluster.found(sources=["app-2"], allow_data_loss=True)


def test_a_damaged_archive_gives_way_to_the_logs(cluster):
    cluster.write(ORDERS, *CHANGES)
    for name in NAMES:
        cluster.archive_on(name)
        (cluster.folders[name] / FILE).write_bytes(b"torn" * 2000)
    assert fold(payload for _offset, payload in cluster.found()[ORDERS]) == fold(CHANGES)


def test_a_saved_state_fills_only_what_is_empty_unless_the_user_agrees(cluster, tmp_path):
    cluster.write(ORDERS, *CHANGES)
    cluster.write(EVENTS, b"saved")
    path = str(shutil.copy(cluster.seed(), tmp_path / "saved"))
    new = Cluster(tmp_path / "new")
    new.write(EVENTS, b"newer")
    compared = new.run("compared", path=path)
    assert compared["path"] == path
    assert "the cluster has records there: the stream events" in compared["lines"][-1]
    logs = new.found(path=path)
    assert (len(logs[ORDERS]), logs[EVENTS]) == (2, [(0, b"newer")])
    assert new.found(path=path, allow_data_loss=True)[EVENTS] == [(0, b"saved")]


def test_a_cluster_that_has_it_all_is_not_restarted(cluster):
    cluster.write(ORDERS, *CHANGES)
    assert cluster.run("compared", path=str(cluster.seed()))["path"] == ""


@pytest.mark.parametrize(
    "spoil",
    [
        lambda data: data[:-5],
        lambda data: data[:90] + bytes([data[90] ^ 1]) + data[91:],
        lambda data: gzip.compress(gzip.decompress(data).replace(b"saved", b"fakes")),
        lambda _data: b"",
    ],
)
def test_a_torn_or_changed_file_is_never_restored(cluster, tmp_path, spoil):
    cluster.write(EVENTS, b"saved")
    (tmp_path / "saved").write_bytes(spoil(cluster.seed().read_bytes()))
    with pytest.raises(AetherError, match="saved is damaged"):
        Cluster(tmp_path / "new").run("compared", path=str(tmp_path / "saved"))


def test_an_archive_of_format_1_opens_whole(tmp_path):
    logs = Cluster(tmp_path).found(path=str(STORED))
    assert fold(payload for _offset, payload in logs[ORDERS]) == fold(CHANGES)
    assert logs[EVENTS] == [(0, b"a"), (1, b"b")]
