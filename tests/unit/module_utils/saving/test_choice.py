# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which saved state is restored, unasked and on request, and which ones count as lost."""

from dataclasses import replace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.saving import choice
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.choice import choose
from support.files.saved_states import FIVE, SILENT, THREE, discarded, hosts_with, state

OLD = state(5, cart=1)
NEW = state(6, cart=2)
OF_FIVE = state(5, cart=1, members=FIVE)
DELETION = state(7, cart=0)
EMPTY_START = state(1000, cart=0, epoch="b")
RESTORED = state(1000, cart=1, epoch="b", after=OLD)
DEPLOYED_SINCE = state(1001, cart=3, epoch="b", after=OLD)
FOREIGN = state(500, cart=9, epoch="z")
EARLY_OLD = state(5, cart=1, epoch="", members=FIVE)
EARLY_NEW = state(6, cart=2, epoch="")

# The hosts' states, and the choice unasked and on request: a state, or why there is none.
CASES = {
    "new hosts": (dict(n1=[], n2=[], n3=[]), choice.NONE, choice.NONE),
    "all agree": (dict(n1=[OLD], n2=[OLD], n3=[OLD]), OLD, OLD),
    "one was away": (dict(n1=[OLD], n2=[OLD, NEW], n3=SILENT), NEW, NEW),
    "one is new": (dict(n1=[], n2=[OLD], n3=[OLD]), OLD, OLD),
    "one copy": (dict(n1=[], n2=[], n3=[OLD]), choice.TOO_FEW, OLD),
    "one answers": (dict(n1=SILENT, n2=SILENT, n3=[OLD]), choice.TOO_FEW, OLD),
    "saved alone": (dict(n1=[OLD, NEW], n2=[OLD], n3=[OLD]), OLD, NEW),
    "deleted": (dict(n1=[OLD], n2=[DELETION], n3=[DELETION]), DELETION, DELETION),
    "removed hosts": (dict(n1=[OF_FIVE, NEW], n4=[OF_FIVE], n5=[OF_FIVE]), choice.LATER, NEW),
    "only removed hosts": (dict(n4=[OF_FIVE], n5=[OF_FIVE], n6=[]), choice.TOO_FEW, OF_FIVE),
    "lost hosts": (dict(n1=[DEPLOYED_SINCE], n2=[OLD], n3=[OLD]), choice.LATER, DEPLOYED_SINCE),
    "renamed hosts": (dict(m1=[OLD], m2=[OLD], m3=[]), OLD, OLD),
    "restored on one": (dict(n1=[RESTORED], n2=[OLD], n3=[OLD]), RESTORED, RESTORED),
    "empty start": (
        dict(n1=[EMPTY_START], n2=[EMPTY_START], n3=[OLD, EMPTY_START]),
        EMPTY_START,
        choice.UNRELATED,
    ),
    "a reused host": (dict(n1=[OLD], n2=[OLD], n3=[FOREIGN]), OLD, choice.UNRELATED),
    "two clusters": (dict(n1=[OLD], n2=[], n3=[FOREIGN]), choice.TOO_FEW, choice.UNRELATED),
    "discarded": (dict(n1=[discarded(NEW)], n2=[OLD], n3=[]), choice.NONE, choice.NONE),
    "one discarded": (dict(n1=[OLD], n2=[], n3=[discarded(FOREIGN)]), choice.TOO_FEW, OLD),
    "0.11.0": (dict(n1=[EARLY_OLD], n2=[EARLY_OLD], n3=SILENT), EARLY_OLD, EARLY_OLD),
    "0.11.0, one was away": (
        dict(n1=[EARLY_OLD, EARLY_NEW], n2=[EARLY_OLD], n3=[]),
        EARLY_NEW,
        EARLY_NEW,
    ),
    "0.11.0, removed hosts": (
        dict(n1=[EARLY_OLD, EARLY_NEW], n4=[EARLY_OLD], n5=[EARLY_OLD]),
        choice.LATER,
        choice.NO_LINEAGE,
    ),
    "0.11.0, strangers": (
        dict(n1=[EARLY_NEW], n2=[EARLY_OLD], n3=[]),
        EARLY_NEW,
        choice.NO_LINEAGE,
    ),
    "0.11.0 beside 0.12.0": (
        dict(n1=[OLD], n2=[EARLY_OLD, EARLY_NEW], n3=[EARLY_OLD, EARLY_NEW]),
        EARLY_NEW,
        EARLY_NEW,
    ),
}


@pytest.mark.parametrize("is_asked", [False, True])
@pytest.mark.parametrize("case", CASES)
def test_the_choice(case, is_asked):
    copies, unasked, asked = CASES[case]
    expected = asked if is_asked else unasked
    chosen = choose(hosts_with(**copies).keepers, is_asked)
    if isinstance(expected, str):
        assert (chosen.version, chosen.reason) == (None, expected)
        assert bool(chosen.candidates) == (expected != choice.NONE)
    else:
        assert chosen.version == expected.version
        assert chosen.reason == (choice.ONLY_HEAD if is_asked else choice.VOTED)


def test_replaced_hosts_with_the_same_ids_have_no_vote():
    members = {"n1": "n1", "n2": "new-2", "n3": "new-3"}
    later = replace(NEW, lineage=replace(NEW.lineage, members=members))
    assert choose(hosts_with(n1=[OLD, later], n2=[OLD], n3=[OLD]).keepers).reason == choice.LATER


def test_an_older_state_stands_in_for_a_damaged_one_only_unasked():
    keepers = hosts_with(damaged=[NEW], **dict.fromkeys(THREE, [OLD, NEW])).keepers
    assert choose(keepers).version == OLD.version
    asked = choose(keepers, is_asked=True)
    assert asked.version is None and asked.candidates == (("n1", OLD),)
    assert f"On the host of n2, {NEW.path} is damaged." in asked.reason


@pytest.mark.parametrize(
    ("present", "other", "is_lost"),
    [
        (NEW, OLD, False),
        (DELETION, OLD, False),
        (DEPLOYED_SINCE, OLD, False),
        (DEPLOYED_SINCE, state(1000, cart=1, epoch="c", after=OLD), False),
        (DEPLOYED_SINCE, state(1001, cart=4, epoch="c", after=OLD), True),
        (RESTORED, NEW, True),
        (EMPTY_START, OLD, True),
        (EMPTY_START, discarded(OLD), False),
        (OLD, FOREIGN, True),
    ],
)
def test_a_state_is_lost_unless_the_cluster_has_had_it(present, other, is_lost):
    states = hosts_with(watching=["n1", "n2"], n1=[present], n2=[present], n3=[other])
    assert states.lost(present.slices) == ([("n3", other)] if is_lost else [])


@pytest.mark.parametrize("second", [[], [OLD]])
def test_a_restore_counts_before_the_keepers_have_seen_it(second):
    states = hosts_with(n1=[OLD], n2=second, n3=[])
    assert states.lost(()) == [("n1", OLD)]
    assert states.lost(OLD.slices) == []
    assert bool(states.lost(NEW.slices)) == (not second)
