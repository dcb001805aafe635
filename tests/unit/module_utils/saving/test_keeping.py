# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""When a keeper saves, when it puts back, and which version wins."""

from __future__ import annotations

from dataclasses import replace
from itertools import groupby
from types import SimpleNamespace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.api.endpoints import parse_endpoints
from ansible_collections.pragmatica.aether.plugins.module_utils.api.management.settings import (
    DEFAULT_THRESHOLDS,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving import keepers, keeping
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.keeping import (
    NOTHING,
    RESTORE,
    SAVE,
    WAIT,
    Confirmed,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.saved import Saved
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.state import (
    Kept,
    Part,
    State,
    digest,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.versions import (
    Keepers,
    Report,
    Version,
    mark,
)
from hypothesis import given, settings
from hypothesis import strategies as st

CART, SHOP = "org.example:cart:1.0.0", "org.example:shop:1.0.0"
EMPTY = State((), {}, dict(DEFAULT_THRESHOLDS))
FULL = State(
    (Kept(SHOP, (Part(CART, 2, 1),)),),
    {CART: 2},
    dict(DEFAULT_THRESHOLDS),
    {"org.example": "DEBUG"},
)
PARTLY = replace(EMPTY, levels={"org.example": "DEBUG"})
MEMBERS = ("n1", "n2", "n3")


def copy(content, number, at="2026-12-01T00:00:00Z"):
    return Saved(Version(number, at, digest(content)), content)


def claim(*copies, agreed=None, **more):
    """What a keeper says that has saved these, the newest first."""
    return Report(tuple(c.version for c in copies), agreed and mark(agreed.version), **more)


def decide(now, told, lasted=False, quiet=0.0, me="n1", leader="n1", own=()):
    """What the keeper of ``me`` decides. ``told``: member -> claim; ``own``: its copies."""
    keepers = Keepers(me, MEMBERS, told, leader)
    seen = keeping.Seen(now, set(), [], {}, quiet, DEFAULT_THRESHOLDS)
    shelf = SimpleNamespace(
        copy=own[0] if own else None,
        copy_of=lambda version: next((c for c in own if c.version.digest == version.digest), None),
    )
    return keeping.decide(now, seen, shelf, keepers, lasted).action


def all_have(*copies):
    return dict.fromkeys(MEMBERS, claim(*copies))


def test_a_state_is_saved_when_it_is_the_first_or_has_changed():
    assert decide(EMPTY, all_have()) == NOTHING and decide(FULL, all_have()) == SAVE
    saved = copy(FULL, 1)
    assert decide(FULL, all_have(saved), own=[saved], lasted=True) == NOTHING
    for now in (PARTLY, EMPTY):
        assert decide(now, all_have(saved), own=[saved], lasted=True) == SAVE


def test_a_cluster_that_formed_anew_gets_its_state_back_from_one_keeper():
    saved = copy(FULL, 7)
    for now in (EMPTY, PARTLY):
        found = [decide(now, all_have(saved), own=[saved], me=m, leader="n2") for m in MEMBERS]
        assert found == [WAIT, RESTORE, WAIT]
    later = [decide(EMPTY, all_have(saved), own=[saved], me="n1", leader="n2", quiet=keeping.TURN)]
    assert later == [RESTORE], "the keeper of the leader does nothing"
    more = replace(FULL, levels={"org.example": "DEBUG", "more": "INFO"})
    assert decide(more, all_have(saved), own=[saved]) == SAVE


def test_a_keeper_that_hears_no_other_one_saves_no_empty_cluster():
    saved, quiet = copy(FULL, 7), 5 * keeping.TURN
    told = {"n1": claim(saved)}
    assert decide(EMPTY, told, own=[saved], quiet=quiet) == WAIT
    assert decide(PARTLY, told, own=[saved], quiet=quiet) == SAVE


def test_a_host_that_was_away_and_had_saved_alone_does_not_win():
    old, new = copy(FULL, 12, "2030-01-01T00:00:00Z"), copy(EMPTY, 10)
    told = {"n1": claim(old), "n2": claim(new), "n3": claim(new)}
    assert decide(EMPTY, told, own=[old]) == SAVE, "the cluster was emptied on purpose"
    told = {"n1": claim(new), "n2": claim(old), "n3": claim(old)}
    assert decide(EMPTY, told, me="n1", own=[new]) == WAIT
    assert decide(EMPTY, told, me="n2", own=[old], leader="n1") == RESTORE


def test_equal_numbers_are_decided_by_what_a_majority_had_and_not_by_clocks():
    ahead, agreed = copy(PARTLY, 8, "2031-01-01T00:00:00Z"), copy(FULL, 8)
    told = {"n1": claim(ahead), "n2": claim(agreed, agreed=agreed)}
    assert decide(EMPTY, told, me="n2", own=[agreed]) == RESTORE
    assert decide(EMPTY, told, me="n1", own=[ahead]) == WAIT


@pytest.mark.parametrize("number", [9, 2**53 - 1, 2**53, 10**19])
@pytest.mark.parametrize("state", [EMPTY, PARTLY])
def test_one_host_cannot_win_whatever_it_claims(number, state):
    saved, lie = copy(FULL, 8), copy(state, number, "9999-12-31T23:59:59Z")
    told = {"n1": claim(saved), "n2": claim(saved), "n3": claim(lie, agreed=lie)}
    assert decide(EMPTY, told, own=[saved]) == RESTORE
    assert 8 < Keepers("n1", MEMBERS, told).next_number(digest(PARTLY)) < 2**53 - 1


def test_without_a_majority_of_copies_nothing_is_put_back():
    saved = copy(FULL, 7)
    assert decide(EMPTY, {"n1": claim(saved)}, own=[saved]) == WAIT
    assert decide(EMPTY, {"n1": claim(saved), "n2": claim()}, own=[saved]) == WAIT
    told = {"n1": claim(saved), "n2": claim(), "n3": claim()}
    assert decide(EMPTY, told, own=[saved]) == WAIT, "an empty start is no state to save"
    assert decide(PARTLY, told, own=[saved]) == SAVE, "the copy may be of another cluster"
    assert decide(EMPTY, dict(all_have(saved), n1=claim())) == WAIT, "a new host"


def test_damaged_states_are_restored_by_another_host_or_an_older_one_counts():
    new, old = copy(FULL, 7), copy(PARTLY, 6)
    lost = claim(new, old, damaged=frozenset([new.version.digest]))
    told = {"n1": lost, "n2": claim(new, old), "n3": lost}
    assert decide(EMPTY, told, own=[old]) == WAIT
    assert decide(EMPTY, told, me="n2", own=[new, old]) == RESTORE
    assert decide(EMPTY, dict.fromkeys(MEMBERS, lost), own=[old]) == RESTORE


def test_a_host_that_was_away_saves_nothing_before_the_others_do():
    """It does not know that the product has removed what is missing."""
    told = dict(all_have(copy(FULL, 7)), n1=claim())
    assert decide(EMPTY, told, lasted=True) == WAIT
    assert decide(FULL, told, lasted=True) == SAVE


def test_keepers_of_two_releases_do_not_save_over_each_other():
    """The other one has a checksum of its own for the same state."""
    saved = copy(FULL, 7)
    other = Saved(Version(8, "2026-12-01T00:00:00Z", "0" * 64), FULL)
    told = {"n1": claim(saved), "n2": claim(other), "n3": claim(saved)}
    assert decide(FULL, told, own=[saved], lasted=True) == NOTHING


def test_who_ran_on_is_told_by_keepers_and_else_by_uptimes():
    known = Confirmed(1000.0, {"n1": 500.0, "n2": 500.0, "n3": 2.0}, {"n1": "a", "n2": "b"})
    assert keeping.ran_on(known, {"n1": 560, "n2": 20, "n3": 61, "n4": 900}, 1060.0) == ["n1", "n3"]
    assert keeping.ran_on(known, {"n1": 30, "n2": 20}, 10.0) == []
    assert keeping.ran_on(Confirmed(), {"n1": 30}, 10.0) == []
    years = dict.fromkeys(MEMBERS, 1e9)  # their clocks were set after the start
    assert keeping.ran_on(known, years, 1060.0, {"n1": "a", "n2": "c"}, "n1") == ["n1", "n3"]
    assert keeping.ran_on(known, years, 1060.0, {"n1": "new", "n2": "b"}, "n1") == ["n2"]


def test_keepers_are_asked_on_the_members_hosts_without_tls():
    found = keepers.keepers_of(
        parse_endpoints(["n1=https://10.0.0.11:8080", "n2=http://[fd00::2]:8080", "http://x:1"]),
        9186,
    )
    assert [str(e) for e in found] == ["n1=http://10.0.0.11:9186", "n2=http://[fd00::2]:9186"]


def test_what_the_keepers_say_is_told_in_a_sentence():
    today, before = "2026-12-17T18:20:16Z", "2026-12-16T18:20:16Z"

    def said(**reports):
        return keepers.sentence(
            {m: keepers.report_from(dict({"cluster": "aether"}, **r)) for m, r in reports.items()}
        )

    new, old = dict(number=7, at=today, digest="a"), dict(number=6, at=before, digest="b")
    assert said(n1={}) == said() == ""
    assert said(n1=new, n2=new, n3=old) == "Saved state: version 7 of %s, on n1, n2." % today
    lie = dict(number=2**53 - 1, at="9999-12-31T23:59:59Z", digest="x")
    assert said(n1=new, n2=new, n3=lie).startswith("Saved state: version 7 of")
    assert keepers.report_from(["x"]) is None is keepers.report_from({"cluster": 3})


VERSIONS = st.builds(
    Version,
    st.integers(1, 200),
    st.sampled_from(["2026-12-%02dT00:00:00Z" % day for day in range(1, 29)]),
    st.sampled_from("ab"),
)


@pytest.mark.lengthy
@settings(deadline=None)
@given(st.sets(VERSIONS), st.integers(1, 9))
def test_the_newest_are_kept_and_one_of_each_day(versions, keep):
    removed = set(keeping.outdated(versions, keep))
    left = versions - removed
    changes = [list(group)[-1] for _digest, group in groupby(sorted(versions), lambda v: v.digest)]
    assert set(changes[-keep:]) <= left <= set(changes) and len(left) <= 2 * keep
    days = sorted({v.at[:10] for v in left})
    assert len(days) >= min(keep, len({v.at[:10] for v in changes})) or len(left) >= keep


ODD = st.none() | st.booleans() | st.integers() | st.floats() | st.text(max_size=3)
KEYS = ["number", "at", "digest", "cluster", "versions", "agreed", "run", "damaged"]
KEYS += ["confirmed_seconds_ago", "trouble"]


@pytest.mark.lengthy
@settings(deadline=None)
@given(
    st.recursive(
        ODD,
        lambda inner: st.lists(inner) | st.dictionaries(st.sampled_from(KEYS), inner),
        max_leaves=25,
    )
)
def test_whatever_another_keeper_says_can_be_compared(said):
    entry = {"number": 3, "at": "2026-12-01T00:00:00Z", "digest": "d"}
    for answer in (
        said,
        dict(entry, cluster="x", versions=said),
        dict(entry, cluster="x", at=said),
    ):
        report = keepers.report_from(answer)
        if report is not None:
            Keepers("n1", MEMBERS, {"n1": claim(copy(FULL, 1)), "n2": report}).winner()
