# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The keepers share their archives, and give the launchers the data of a halted cluster."""

from __future__ import annotations

import base64
import json
import shutil
import sqlite3
import urllib.error
import urllib.request
from contextlib import closing
from dataclasses import replace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.api.admin_key import archive_key
from ansible_collections.pragmatica.aether.plugins.module_utils.api.minting import keeper_identity
from ansible_collections.pragmatica.aether.plugins.module_utils.archive.assembly import unpacked
from ansible_collections.pragmatica.aether.plugins.module_utils.archive.exchange import (
    IDENTITY,
    ArchiveClient,
    certificate_in,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.archive.index import Place
from ansible_collections.pragmatica.aether.plugins.module_utils.archive.processes import ORIGIN
from ansible_collections.pragmatica.aether.plugins.module_utils.host.installed import launcher_files
from ansible_collections.pragmatica.aether.plugins.module_utils.saving import saved
from support.files.node_logs import (
    EVENTS,
    ORDERS,
    Node,
    backup,
    declaration,
    fold,
    folder_of,
    upsert,
)

SECRET = "the secret of these tests"
OF_ORDERS = Place(folder_of(ORDERS), 0)
CHANGES = [upsert(b"k%d" % number, b"1") for number in range(6)]


@pytest.fixture
def logs(hosts, monkeypatch):
    """The log of each member's node. Only n2 has the declaration."""
    monkeypatch.setenv("AETHER_CLUSTER_SECRET", SECRET)
    monkeypatch.setenv(IDENTITY, base64.b64encode(keeper_identity(SECRET).encode()).decode())
    names = hosts.cluster.ids
    listed = [launcher_files.Listed(name, "-", "-", "-") for name in names]
    launcher_files.LauncherFiles(str(hosts.folder)).write_members(listed)
    nodes = {name: Node(hosts.folder / f"{name}-data", f"{name}-1", 7, names) for name in names}
    nodes["n2"].declare(declaration(ORDERS))
    logs = {name: node.log(ORDERS) for name, node in nodes.items()}
    for name, log in logs.items():
        log.append(*CHANGES)
        hosts.keepers[name].archive.peers._urls = {n: url_of(hosts, n) for n in names}
    return logs


def url_of(hosts, name):
    return f"http://127.0.0.1:{hosts.ports[name]}"


def report_of(hosts, name):
    with urllib.request.urlopen(url_of(hosts, name)) as answer:
        return json.load(answer)


def client(trusted=SECRET, shown=SECRET):
    return ArchiveClient(certificate_in(keeper_identity(trusted)), archive_key(shown))


def halt(hosts):
    for keeper in hosts.keepers.values():
        keeper.host.is_halted = True
    hosts.keepers["n1"].archive.seed.prepare()


def seed_of(hosts):
    client().fetch_seed(url_of(hosts, "n1"), hosts.folder / "seed")
    with unpacked(hosts.folder / "seed") as seed:
        return seed.about.generation, fold(seed.parts(OF_ORDERS))


def test_the_cluster_may_form_once_the_first_keeper_has_the_best_copies(hosts, logs):
    logs["n3"].append(upsert(b"last", b"2"))
    hosts.keepers["n1"].host.is_halted = True
    assert not report_of(hosts, "n1")["may_form"]
    halt(hosts)
    assert report_of(hosts, "n1")["may_form"]
    first = seed_of(hosts)
    assert first[1] == fold(logs["n3"].payloads)
    halt(hosts)
    assert seed_of(hosts) == first, "the other founders get the same file"
    hosts.restarted("n1")
    assert not report_of(hosts, "n1")["may_form"], "the next halt needs a new one"


def test_nothing_starts_while_a_partition_may_lack_writes(hosts, logs):
    for name in ("n1", "n3"):
        logs[name].seal(3, deletes=True)
    halt(hosts)
    report = report_of(hosts, "n1")
    assert not report["may_form"]
    assert "Partition 0 of the keyspace orders" in report["archive"]["refusal"]


def test_nothing_starts_while_a_member_has_the_launcher_of_an_earlier_version(hosts, logs):
    (origin,) = (hosts.folder / "n3-data").rglob(ORIGIN)
    origin.unlink()
    halt(hosts)
    report = report_of(hosts, "n1")
    assert not report["may_form"]
    assert "The launcher of n3 cannot start with data" in report["archive"]["refusal"]


def test_nothing_starts_while_consumers_would_get_records_again(hosts, logs):
    from aether.archive.index import Cursor

    logs["n2"].node.declare(declaration(ORDERS), declaration(EVENTS))
    logs["n2"].node.log(EVENTS).append(b"a", b"b")
    own = hosts.keepers["n2"].archive.own
    own.follow()
    own.note_serving(7, hosts.cluster.ids, [Cursor(EVENTS, 0, "mail", 2, 2e9)])
    halt(hosts)
    assert "get 2 records again" in report_of(hosts, "n1")["archive"]["refusal"]


def test_a_keeper_gets_what_it_has_missed_from_another_one(hosts, logs):
    logs["n1"].seal(3, deletes=True)
    archive = hosts.keepers["n1"].archive
    assert [copy.has_gap for copy in archive.own.follow().copies] == [True]
    archive.peers.complete_own()
    logs["n1"].append(upsert(b"last", b"2"))
    index = archive.own.follow()
    assert [(copy.end, copy.has_gap) for copy in index.copies] == [(7, False)]
    assert list(index.about.declared.streams) == [ORDERS]


def test_a_founder_creates_the_streams_of_the_api_again(hosts, logs):
    from aether.archive.declarations import read_backup
    from aether.archive.index import About
    from aether.archive.processes import Origin, Process
    from aether.operations.data.copy_reading import read_copies

    names = [f"org.example:{name}:1.0.0" for name in ("audit", "deleted", "of-a-slice")]
    entries = [declaration(name, partitions=2) for name in names]
    declared = read_backup(backup(*entries))
    of_api = {"most_records": 10_000, "most_bytes": 4 * 2**20, "most_milliseconds": 3_600_000}
    declared.streams.update({n: replace(declared.streams[n], **of_api) for n in names[:2]})
    Process(hosts.folder / "n1-data", "n1-1").note_origin(Origin(About(7, declared), ""))
    keeper = hosts.keepers["n1"]
    present = read_backup(backup(entries[0], entries[2]))
    keeper.archive.own.index = replace(keeper.archive.own.index, about=About(7, present))
    with keeper.host.connect() as session:
        keeper.archive.care._enter_streams(session)
        created = read_copies(session, session.look()).partitions
    assert [each.stream for each in created] == [names[0]] * 2


def test_a_damaged_archive_is_built_anew(hosts, logs):
    hosts.keepers["n2"].archive.own.follow()
    with closing(sqlite3.connect(hosts.folder / "n2/archive.sqlite")) as database, database:
        database.execute("UPDATE records SET payload = x'00'")
    with pytest.raises(OSError, match="is damaged"):
        client().fetch_partitions(url_of(hosts, "n2"), [OF_ORDERS], hosts.folder / "part")
    assert [copy.end for copy in client().index(url_of(hosts, "n2")).copies] == [6]
    client().fetch_partitions(url_of(hosts, "n2"), [OF_ORDERS], hosts.folder / "part")


def test_the_archive_needs_the_secret_on_both_sides(hosts, logs):
    url = url_of(hosts, "n1")
    with pytest.raises(OSError, match="does not follow from its cluster secret"):
        client(shown="another secret").index(url)
    with pytest.raises(OSError, match="CERTIFICATE_VERIFY_FAILED"):
        client(trusted="another secret").index(url)
    with pytest.raises(urllib.error.HTTPError):
        urllib.request.urlopen(f"{url}/archive/index", b"null")


def test_the_other_site_gets_the_data_again_when_it_has_changed(hosts, logs, tmp_path):
    keeper = hosts.keepers["n2"]
    keeper.archive.own.follow()
    keeper.host.config.copy = str(tmp_path / "far")
    (tmp_path / "far").mkdir()

    def copied():
        keeper.other_site._data_due_at = 0.0
        keeper.other_site.send(type("Look", (), {"leader": "n2"}))
        keeper.other_site.copying.join()
        (state,) = (tmp_path / "far").iterdir()
        assert saved.read(str(state)).state.blueprints and saved.has_data(state)
        with unpacked(state / "data.sqlite.gz") as data:
            return fold(data.parts(OF_ORDERS))

    assert copied() == fold(CHANGES)
    logs["n1"].append(upsert(b"last", b"2"))
    assert copied() == fold(logs["n1"].payloads)
    for name in ("n1", "n3"):
        shutil.rmtree(tmp_path / f"{name}-data")
    assert copied() == fold(logs["n1"].payloads), "an incomplete copy replaces none"
    assert keeper.host.cannot_copy
