# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The state of a cluster: whose word about it counts, what of it cannot be given back, how it lies on disk, and what differs from it later."""

from __future__ import annotations

import hashlib
import json
import os
import shutil
import stat
from dataclasses import replace
from pathlib import Path

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.host import read_hosts
from ansible_collections.pragmatica.aether.plugins.module_utils.saving import agreement, blueprint_files, difference, restart_journal, saved, state, stored
from ansible_collections.pragmatica.aether.plugins.module_utils.api.management.settings import DEFAULT_THRESHOLDS
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state.gathered import losses
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.state import Kept, Part, State
from hypothesis import given
from hypothesis import strategies as st


CART, RELIC, SHOP, OLD = "org.example:cart:1.0.0", "org.example:relic:1.0.0", "org.example:shop:1.0.0", "org.example:old:1.0.0"
WHOLE = State(
    (Kept(SHOP, (Part(CART, 2, 1),)),), {CART: 3}, dict(DEFAULT_THRESHOLDS, **{"cpu.usage": (0.6, 0.9)}), {"org.example": "DEBUG"}, {"my.key": None}, {CART: ("aa", 1)},
)
EMPTY = State((), {}, dict(DEFAULT_THRESHOLDS))


# --- whose word counts ---------------------------------------------------------------------------------------------------


def test_the_largest_group_counts_and_the_others_are_named():
    old = replace(WHOLE, counts={CART: 2})
    found = agreement.agreement({"n1": old, "n2": WHOLE, "n3": WHOLE, "n4": EMPTY, "n5": EMPTY}, DEFAULT_THRESHOLDS)
    assert (found.state, found.members, found.tied) == (WHOLE, ("n2", "n3"), ())
    assert found.others == [{"members": ["n1"], "difference": ["instances of %s: 2, not 3" % CART]}, {"members": ["n4", "n5"], "difference": ["nothing at all"]}]


def test_a_tie_is_told_and_is_broken_by_the_operator_alone():
    old = replace(WHOLE, counts={CART: 2})
    assert agreement.agreement({"n1": old, "n2": WHOLE}, DEFAULT_THRESHOLDS).tied == ("n2",)
    chosen = agreement.agreement({"n1": old, "n2": WHOLE}, DEFAULT_THRESHOLDS, "n2")
    assert (chosen.state, chosen.tied) == (WHOLE, ())


def test_whoever_hides_its_counts_belongs_to_those_that_show_the_rest_alike():
    hiding = replace(WHOLE, counts=None, blueprints=(Kept(SHOP, (Part(CART, 2),)),))
    found = agreement.agreement({"n1": hiding, "n2": WHOLE}, DEFAULT_THRESHOLDS)
    assert (found.state, found.members, found.others) == (WHOLE, ("n1", "n2"), [])
    assert agreement.agreement({"n1": hiding}, DEFAULT_THRESHOLDS).state.counts is None
    assert agreement.agreement({"n1": EMPTY}, DEFAULT_THRESHOLDS).state == EMPTY


# --- what is lost --------------------------------------------------------------------------------------------------------


def test_what_the_api_does_not_give_back_is_named_until_it_is_supplied():
    assert [r.code for r in losses(WHOLE)] == ["override", "blueprint"]
    assert not list(losses(WHOLE, [SHOP], ["my.key"]))
    hidden = replace(WHOLE, counts=None)
    orphan = replace(WHOLE, counts={CART: 2, RELIC: 1})
    asleep = replace(WHOLE, counts={})
    for seen, code, name in ((hidden, "counts", "how many"), (orphan, "orphan", RELIC), (asleep, "dormant", SHOP)):
        (loss,) = losses(seen, [SHOP], ["my.key"])
        assert loss.code == code and name in loss.sentence
    (loss,) = losses(WHOLE, [SHOP], ["my.key"], {CART: "n1: broken."})
    assert loss.code == "artifact" and "n1: broken." in loss.sentence
    assert [r.code for r in losses(EMPTY, is_hidden=True)] == ["nothing"] and not list(losses(EMPTY))


# --- what differs --------------------------------------------------------------------------------------------------------


def steps(now, was=WHOLE):
    found = difference.difference(was, now, DEFAULT_THRESHOLDS)
    return [(s.kind, s.name) for s in found.missing], [s.why for s in found.newer]


def test_an_empty_cluster_needs_all_of_it_in_an_order_that_works():
    assert steps(EMPTY) == ([("artifact", CART), ("threshold", "cpu.usage"), ("level", "org.example"), ("override", "my.key"), ("blueprint", SHOP), ("count", CART)], [])
    assert steps(WHOLE) == ([], [])


def test_one_that_is_half_put_back_needs_the_rest_and_a_newer_one_is_told():
    assert steps(replace(WHOLE, counts={CART: 2})) == ([("count", CART)], [])
    for now, words in (
        (replace(WHOLE, counts={CART: 5}), "instances of %s: 5, not 3" % CART),
        (replace(WHOLE, blueprints=(Kept(SHOP, (Part(CART, 4, 1),)),)), "blueprint %s: %s 4 (at least 1), not %s 2 (at least 1)" % (SHOP, CART, CART)),
        (replace(WHOLE, blueprints=WHOLE.blueprints + (Kept(OLD, (Part(RELIC, 1, 1),)),)), "blueprint %s: %s 1 (at least 1), not none" % (OLD, RELIC)),
        (replace(WHOLE, thresholds=dict(DEFAULT_THRESHOLDS, **{"cpu.usage": (0.5, 0.8)})), "threshold cpu.usage: 0.5/0.8, not 0.6/0.9"),
        (replace(WHOLE, levels={"org.example": "INFO"}), "logging level org.example: INFO, not DEBUG"),
        (replace(WHOLE, artifacts={CART: ("bb", 1)}), "artifact %s: sha1 bb, not sha1 aa" % CART),
    ):
        assert steps(now) == ([], [words])


def test_a_default_threshold_that_was_deleted_is_deleted_again():
    without = replace(EMPTY, thresholds={"heap.usage": DEFAULT_THRESHOLDS["heap.usage"]})
    assert steps(EMPTY, without) == ([("threshold", "cpu.usage")], [])


NAMES = st.sampled_from([SHOP, OLD])
ANY = st.builds(
    State,
    st.lists(st.builds(Kept, NAMES, st.just((Part(CART, 2, 1),))), max_size=2, unique_by=lambda b: b.id).map(lambda found: tuple(sorted(found, key=lambda b: b.id))),
    st.one_of(st.none(), st.dictionaries(st.sampled_from([CART, RELIC]), st.integers(1, 5))),
    st.dictionaries(st.sampled_from(["cpu.usage", "heap.usage", "x"]), st.tuples(st.just(0.5), st.just(0.9))),
    st.dictionaries(st.sampled_from(["a", "b"]), st.sampled_from(["INFO", "DEBUG"])),
    st.dictionaries(st.sampled_from(["k", "l"]), st.none()),
    st.dictionaries(st.sampled_from([CART]), st.tuples(st.sampled_from(["aa", "bb"]), st.just(1))),
)


@pytest.mark.lengthy
@given(ANY, ANY)
def test_nothing_differs_from_itself_and_every_difference_is_put_back_or_told(one, other):
    assert difference.difference(one, one, DEFAULT_THRESHOLDS).sentences() == []
    assert state.from_data(json.loads(json.dumps(state.as_data(one)))) == one
    found = difference.difference(one, other, DEFAULT_THRESHOLDS)
    assert len({(s.kind, s.name) for s in found.steps()}) == len(found.steps())
    # JARs and counts that the other one has more go with the blueprints that name them.
    assert found.sentences() or replace(one, counts={}, artifacts={}) == replace(other, counts={}, artifacts={})


# --- on disk ---------------------------------------------------------------------------------------------------------------

ABOUT = {"cluster": "aether", "at": "2026-11-29T00:00:00Z", "api": "rc4", "ids": ["n1"], "endpoints": ["http://n1"], "members": ["n1"], "left_out": [], "others": []}


def written(path):
    whole = replace(WHOLE, artifacts={CART: (hashlib.sha1(b"jar").hexdigest(), 3)})
    with saved.writing(str(path)) as folder:
        stored.write(str(saved.jar_in(folder, CART)), b"jar")
        saved.finish(folder, ABOUT, whole, {SHOP: blueprint_files.text_of(WHOLE.blueprints[0])})
    return path


def test_a_directory_is_read_back_whole_and_is_the_owners_alone(tmp_path):
    found = saved.read(str(written(tmp_path / "one")))
    assert found.state.counts == {CART: 3} and "minAvailable = 1" in found.text(SHOP)
    assert stat.S_IMODE((tmp_path / "one").stat().st_mode) == 0o700
    assert {stat.S_IMODE(p.stat().st_mode) for p in (tmp_path / "one").rglob("*") if p.is_file()} == {0o600}
    assert not (tmp_path / "one.part").exists()


@pytest.mark.parametrize("damage", ["manifest.json", "state.json", "blueprints/org.example_shop_1.0.0.toml", "artifacts/org.example_cart_1.0.0.jar"])
def test_a_directory_that_lacks_a_file_or_has_another_one_is_no_state(tmp_path, damage):
    for spoil in (Path.unlink, lambda p: p.write_bytes(p.read_bytes()[:-1] + b"?")):
        path = written(tmp_path / "one")
        spoil(path / damage)
        with pytest.raises(AetherError) as caught:
            saved.read(str(path))
        assert caught.value.kind == "incomplete" and "Nothing was restored" in caught.value.message
        shutil.rmtree(path)


def copy_around_each_call(monkeypatch, folder, copies):
    """Copy the folder before and after each call that leaves something on disk, as a SIGKILL then would leave it."""
    copying = []

    def copy():
        if not copying:
            copying.append(True)
            shutil.copytree(folder, copies / str(len(os.listdir(copies))))
            copying.clear()

    def watched(real):
        def call(*arguments, **options):
            copy()
            done = real(*arguments, **options)
            copy()
            return done

        return call

    for name in ("mkdir", "open", "fsync", "rename", "replace"):
        monkeypatch.setattr(os, name, watched(getattr(os, name)))


def test_killed_at_any_step_there_is_a_whole_state_or_none(tmp_path):
    folder, copies = tmp_path / "states", tmp_path / "copies"
    folder.mkdir()
    copies.mkdir()
    with pytest.MonkeyPatch.context() as patch:
        copy_around_each_call(patch, folder, copies)
        written(folder / "one")
    left = set()
    for copy in copies.iterdir():
        left.add(tuple(os.listdir(copy)))
        if (copy / "one").exists():
            assert saved.read(str(copy / "one")).state.counts == {CART: 3}
        else:
            assert [e["complete"] for e in saved.listing(str(copy))] in ([], [False])
    assert left == {(), ("one.part",), ("one",)}


def test_a_state_goes_to_another_controller_in_one_file(tmp_path):
    path, other = str(written(tmp_path / "one")), str(tmp_path / "container" / "one")
    assert saved.pack(path, str(tmp_path)) == str(tmp_path / "state.zip")
    assert stat.S_IMODE((tmp_path / "state.zip").stat().st_mode) == 0o600
    saved.unpack(tmp_path / "state.zip", other)
    found = saved.read(other)
    assert found.state == saved.read(path).state and found.text(SHOP) == saved.read(path).text(SHOP)
    assert stat.S_IMODE(os.stat(other).st_mode) == 0o700
    with pytest.raises(AetherError) as caught:
        saved.unpack(Path(__file__), other + "-2")
    assert caught.value.kind == "incomplete" and os.listdir(tmp_path / "container") == ["one"]


def shown(**names):
    """What five hosts know of a full restart; None for one that was not reached."""
    return read_hosts({"host": h, "seen": {} if names.get(h, "") is None else {"full_restart": names.get(h, ""), "peers": ["n1"]}} for h in ("n1", "n2", "n3", "n4", "n5"))


def test_the_hosts_tell_of_an_interrupted_full_restart():
    new, old = "aether-20261129T024500Z", "aether-20261101T000000Z"
    assert restart_journal.interrupted([]) is None and restart_journal.interrupted(shown()) is None
    assert restart_journal.interrupted(shown(n1=new, n2=new)) is None, "three run on with the state"
    assert restart_journal.interrupted(shown(n2=new, n3=new, n4=new)) == (new, "n2")
    assert restart_journal.interrupted(shown(n1=old, n2=new, n3=new)) == (new, "n2"), "n1 was away when the last one ended"
    assert restart_journal.interrupted(shown(n1=None, n2=None, n3=new)) == (new, "n3"), "two are no majority"
    assert restart_journal.interrupted(shown(n1="../" + new, n2="../" + new, n3="../" + new))[0] == new
