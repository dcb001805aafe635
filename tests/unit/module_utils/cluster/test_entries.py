# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""An entry that contradicts its node for long enough is old."""

from __future__ import annotations

from types import SimpleNamespace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster import entries
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.model import Instance, View

CART = "org.example:cart:1.0.0"


@pytest.fixture
def states(monkeypatch):
    """What two members show of an instance on n1, and some seconds later; and the notes."""

    def look_twice(state, loaded, after=entries.OLD_AFTER, between=None, gone=()):
        """``loaded``: does n1 run it? ``between``: another state that was seen meanwhile."""
        known = entries.Entries()

        def look(second, state):
            monkeypatch.setattr(entries, "time", SimpleNamespace(monotonic=lambda: second))
            instances = (Instance(CART, "n1", state),)
            n1 = View("a", "n1", "n1", instances=instances, loaded=frozenset([CART] * loaded))
            seen = known.corrected([n1, View("b", "n2", "n2", instances=instances)])
            assert seen[0].instances == seen[1].instances
            return [instance.state for instance in seen[0].instances]

        known.unwanted = gone
        first = look(100.0, state)
        if between:
            look(100.0, between)
        return first, look(100.0 + after, state), known.notes.get(CART, [])

    return look_twice


@pytest.mark.parametrize(
    ("state", "loaded", "believed"),
    [("UNLOADING", False, []), ("LOADED", False, [])],
)
def test_the_node_is_believed_after_a_while(states, state, loaded, believed):
    first, later, notes = states(state, loaded)
    assert first == [state] and later == believed
    words = CART, state, "runs" if loaded else "does not run"
    assert notes == ["The cluster shows %s on n1 as %s. This is old: the node %s it." % words]
    assert states(state, loaded, after=entries.OLD_AFTER - 1)[1:] == ([state], [])
    assert states(state, loaded, between="LOAD")[1:] == ([state], [])


@pytest.mark.parametrize("state", ["LOAD", "LOADING", "ACTIVATE", "ACTIVATING", "ROUTING"])
def test_age_alone_makes_no_instance_active(states, state):
    assert states(state, loaded=True, after=600.0) == ([state], [state], [])


def test_an_entry_that_flickers_keeps_its_age(states):
    assert states("ACTIVE", loaded=False, after=1.0, between="LOADING")[1] == []


def test_what_is_proven_counts_at_the_second_look(states):
    assert states("ACTIVE", loaded=False, after=1.0)[:2] == (["ACTIVE"], [])


def test_an_unwanted_slice_is_gone_when_its_node_has_unloaded_it(states):
    assert states("UNLOADING", loaded=False, after=1.0, gone=[CART])[1] == []
    assert states("UNLOADING", loaded=True, after=1.0, gone=[CART])[1] == ["UNLOADING"]
    assert states("LOADING", loaded=False, after=1.0, gone=[CART])[1] == ["LOADING"]


@pytest.mark.parametrize("state", ["DEACTIVATE", "DEACTIVATING", "UNLOAD", "UNLOADING"])
def test_an_unwanted_slice_that_is_stuck_in_its_removal_counts_as_gone(states, state):
    assert states(state, loaded=True, gone=[CART])[:2] == ([state], [])
    assert states("ACTIVE", loaded=True, gone=[CART])[1] == ["ACTIVE"]


@pytest.mark.parametrize("loaded", [True, False])
def test_also_if_its_entry_changes_all_the_time(states, loaded):
    assert states("UNLOAD", loaded, between="UNLOADING", gone=[CART])[1] == []


@pytest.mark.parametrize(
    ("state", "loaded"),
    [("ACTIVE", True), ("UNLOADING", True), ("FAILED", True), ("FAILED", False), ("LOAD", False)],
)
def test_an_entry_that_may_be_true_stays(states, state, loaded):
    assert states(state, loaded) == ([state], [state], [])


@pytest.mark.parametrize("at_the_leader", ["ACTIVE", "ACTIVATING", "LOADING", "LOADED"])
def test_a_loaded_instance_is_active_if_one_member_shows_that(monkeypatch, at_the_leader):
    ids, known = ["n1", "n2", "n3"], entries.Entries()
    views = [
        View(node, node, node, instances=(Instance(CART, "n3", state),), loaded=frozenset([CART]))
        for node, state in zip(ids, (at_the_leader, "LOADED", "LOADED"))
    ]
    shown = []
    for now in (100.0, 100.0 + entries.OLD_AFTER):
        monkeypatch.setattr(entries, "time", SimpleNamespace(monotonic=lambda now=now: now))
        shown.append([view.instances[0].state for view in known.corrected(views)])
    told = [at_the_leader, "LOADED", "LOADED"]
    assert shown == [told, ["ACTIVE"] * 3 if at_the_leader == "ACTIVE" else told]


@pytest.mark.parametrize(
    ("shown_by", "unwanted", "stays"),
    [(["n3"], [], False), (["n2", "n3"], [CART], False), (["n2", "n3"], [], True)],
)
def test_an_entry_for_a_node_that_shows_none_of_its_own(monkeypatch, shown_by, unwanted, stays):
    """Such a node is not asked what it has loaded. It may be out of sync, so a majority counts."""
    known, entry = entries.Entries(), Instance(CART, "n1", "ACTIVE")
    known.unwanted = unwanted
    views = [
        View(node, node, node, ready=True, instances=(entry,) * (node in shown_by))
        for node in ("n1", "n2", "n3")
    ]
    for second in (100.0, 101.0):
        monkeypatch.setattr(entries, "time", SimpleNamespace(monotonic=lambda now=second: now))
        seen = known.corrected(views)
    assert bool(seen[2].instances) == stays


@pytest.mark.parametrize(("peers", "is_kept"), [("n1 n2 n3", False), ("n1 n2 n3 n4", True)])
def test_one_member_alone_shows_an_instance_on_a_node_that_has_left(monkeypatch, peers, is_kept):
    monkeypatch.setattr(entries, "PROVEN_AFTER", 0.0)
    shown = {"n1": (Instance(CART, "n4", "UNLOADING"),), "n2": (), "n3": ()}
    views = [View(n, n, n, peers=frozenset(peers.split()), instances=i) for n, i in shown.items()]
    assert bool(entries.Entries().corrected(views)[0].instances) == is_kept
