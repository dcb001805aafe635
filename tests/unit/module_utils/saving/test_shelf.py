# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a keeper has on its disk, also if a file there is damaged or a clock is wrong."""

from __future__ import annotations

import json
import os
import random
import shutil
import time

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.host.notes import locking
from ansible_collections.pragmatica.aether.plugins.module_utils.saving import saved, shelf
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.state import (
    Kept,
    Part,
    State,
    digest,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.versions import Version

STATES = [State(levels={"a": "LEVEL%d" % n}) for n in range(4)]


def version_of(number):
    return Version(number, "2026-12-0%dT00:00:00Z" % number, digest(STATES[number]))


def write(path, number, cluster):
    with saved.writing(path) as folder:
        fill(folder, number, cluster)


def fill(folder, number, cluster="shop"):
    version = version_of(number)
    about = dict(version._asdict(), cluster=cluster, ids=["n1"], endpoints=[], members=["n1"])
    about.update(api="rc4", left_out=[], others=[])
    saved.finish(folder, about, STATES[number], {})


@pytest.fixture
def full(tmp_path):
    """A folder with three versions."""
    made = shelf.Shelf(str(tmp_path), "shop", 5, print)
    for number in (1, 2, 3):
        made.add(version_of(number), lambda folder, number=number: fill(folder, number))
    return tmp_path


def test_what_an_interrupted_keeper_left_is_removed(full):
    for name in ("shop-20261204T000000Z-4.part", "shop-eu-20261204T000000Z-4.part"):
        (full / name).mkdir()
    opened(full)
    assert [path.name for path in full.glob("*.part")] == ["shop-eu-20261204T000000Z-4.part"]


def test_a_state_that_is_being_read_is_not_reported_as_damaged(full, monkeypatch):
    found, told = opened(full), []

    def slow_read(path):
        told.append(found.report("").damaged)
        return saved.read(path)

    monkeypatch.setattr(shelf, "read", slow_read)
    found.forget()
    assert told == [frozenset()]


def opened(folder, cluster="shop"):
    return shelf.Shelf(str(folder), cluster, 5, lambda _text: None)


@pytest.mark.parametrize("number", [1, 3])
@pytest.mark.lengthy
def test_a_flipped_bit_never_hides_the_other_states_or_makes_an_old_one_the_newest(full, number):
    manifest = next(full.glob("*-%d" % number)) / "manifest.json"
    content, chosen = manifest.read_bytes(), random.Random(1)
    for _time in range(150):
        place, bit = chosen.randrange(len(content)), chosen.randrange(8)
        flipped = bytearray(content)
        flipped[place] ^= 1 << bit
        manifest.write_bytes(flipped)
        found = opened(full)
        assert found.copy.state in (STATES[3], STATES[2] if number == 3 else STATES[3]), place
        assert found.report("").version.number == 3, "others must know what this host had"


@pytest.mark.parametrize("content", ["", "[]", "{", '{"at": 1e999, "uptimes": 3}', "[" * 99999])
def test_a_damaged_memory_costs_no_state(full, content):
    (full / shelf.CONFIRMED).write_text(content, encoding="utf-8")
    found = opened(full)
    assert found.copy.state == STATES[3] and found.confirmed.runs == {}


def test_the_time_since_a_look_does_not_depend_on_the_clock(full, monkeypatch):
    opened(full).confirm({"n1": 5.0}, {"n1": "a"}, True)
    monkeypatch.setattr(shelf.time, "time", lambda: 0.0)
    found = opened(full)
    assert abs(shelf.clock() - found.confirmed.at) < 5 and found.confirmed.runs == {"n1": "a"}
    assert found.agreed == (3, digest(STATES[3]))


def test_the_first_release_saved_a_cluster_with_a_slash_too_deep(tmp_path):
    (tmp_path / "shop").mkdir()
    write(str(tmp_path / "shop" / "eu-20261203T000000Z-3"), 3, "shop/eu")
    write(str(tmp_path / "our shop-20261203T000000Z-3"), 3, "our shop")
    assert opened(tmp_path, "shop/eu").copy.state == STATES[3]
    assert opened(tmp_path, "our shop").copy.state == STATES[3]


def test_the_name_of_a_cluster_may_have_any_characters(tmp_path):
    made = opened(tmp_path, "shop/eu")
    made.add(version_of(3), lambda folder: fill(folder, 3, "shop/eu"))
    assert [p.name[:8] for p in tmp_path.iterdir() if p.is_dir()] == ["shop_eu-"]
    assert opened(tmp_path, "shop/eu").copy.state == STATES[3]


def test_no_lock_is_held_for_ever(tmp_path):
    path = tmp_path / "lock"
    assert not locking.is_locked(str(path))
    path.write_text(json.dumps({"until": time.time() + 60}), encoding="utf-8")
    assert locking.is_locked(str(path))
    ahead = path.stat().st_mtime + 10**9
    path.write_text(json.dumps({"until": ahead + 60}), encoding="utf-8")
    os.utime(path, (ahead, ahead))  # the clock was a long way ahead, and was set back
    assert not locking.is_locked(str(path))


def test_states_without_their_jars_do_not_push_out_the_last_complete_one(tmp_path, monkeypatch):
    shop = Kept("a.b:shop:1.0.0", (Part("a.b:cart:1.0.0", 1),))
    lacking = [State((shop,), {"a.b:cart:1.0.0": count}) for count in (2, 3)]
    monkeypatch.setitem(globals(), "STATES", [*STATES[:2], *lacking])
    made = shelf.Shelf(str(tmp_path), "shop", 1, print)
    for number in (1, 2, 3):
        made.add(version_of(number), lambda folder, number=number: fill(folder, number))
        made.rotate()
    assert [version.number for version in opened(tmp_path).versions] == [3, 1]


def give_a_newer_format(folder, number):
    manifest = next(folder.glob(f"*-{number}")) / "manifest.json"
    manifest.write_text(manifest.read_text().replace('"format": 3', '"format": 99'))


@pytest.mark.parametrize("number", [2, 3], ids=["behind a damaged one", "the newest"])
def test_no_older_state_stands_in_for_one_of_a_newer_format(full, number):
    give_a_newer_format(full, number)
    (next(full.glob("*-3")) / "state.json").write_text("unreadable")
    found = opened(full)
    assert found.copy is None and version_of(number).digest not in found.report("").damaged
    with pytest.raises(AetherError, match="newer version of this collection"):
        found.refuse_newer_format()
    shutil.rmtree(found.path_of(version_of(number)))
    found.forget()
    found.refuse_newer_format()
    assert found.copy.state == STATES[number - 1]


def test_a_damaged_state_is_noted_if_the_cluster_starts_with_another(full):
    older, same = (version_of(number)._replace(number=1000) for number in (2, 3))
    assert opened(full).passed_over(older) == []
    (next(full.glob("*-3")) / "state.json").write_text("damaged")
    assert opened(full).passed_over(older) == ["shop-20261203T000000Z-3"]
    assert opened(full).passed_over(same) == []
    assert opened(full).passed_over(older._replace(number=4)) == []
