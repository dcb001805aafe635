# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which applications are wanted: those that have run, and that nobody has deleted."""

from __future__ import annotations

from dataclasses import replace

from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.applications.failures import (  # noqa: E501
    APPLIED,
    DELETED,
    FAILED,
    Event,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.blueprint_files import (
    note_of,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.difference import difference
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.state import (
    Kept,
    Part,
    State,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.wanted_state import (
    Removals,
    removals,
    wanted,
)

CART, CART2 = "org.example:cart:1.0.0", "org.example:cart:2.0.0"
SHOP, SHOP2 = "org.example:shop:1.0.0", "org.example:shop:2.0.0"
EMPTY = State((), {})


def state(**blueprints):
    """``shop=CART``: the blueprint shop:1.0.0 with this slice. ``shop2``: shop:2.0.0."""
    ids = {"shop": SHOP, "shop2": SHOP2}
    kept = tuple(Kept(ids[name], (Part(slice_, 2, 1),)) for name, slice_ in blueprints.items())
    return State(kept, dict.fromkeys(blueprints.values(), 2))


FULL = state(shop=CART)
FAILURE = Event("2", FAILED, "", CART, "n1", "no database")


def test_an_application_is_saved_when_it_has_run():
    assert wanted(FULL, EMPTY, []) == EMPTY
    assert wanted(FULL, EMPTY, [CART]) == FULL
    scaled = replace(FULL, counts={CART: 3})
    assert wanted(scaled, FULL, []) == scaled, "it has run before"


def test_a_new_version_replaces_the_former_one_when_it_runs():
    for updated in (state(shop=CART2), state(shop2=CART2)):
        assert wanted(updated, FULL, [], [SHOP]) == FULL
        assert wanted(updated, FULL, [CART2], [SHOP]) == updated
    both = state(shop=CART, shop2=CART2)
    assert wanted(both, FULL, [CART]) == FULL, "with an id for each version"
    assert wanted(both, FULL, [CART, CART2]) == state(shop2=CART2)


def test_a_first_release_that_cannot_start_is_not_wanted_beside_the_corrected_one():
    both = state(shop=CART, shop2=CART2)
    assert wanted(both, EMPTY, [CART2]) == state(shop2=CART2)
    assert removals(EMPTY, EMPTY, [], [FAILURE], Removals()).by_product == set()


def test_the_file_of_a_former_version_stays_saved():
    note = note_of(SHOP)
    saved = replace(FULL, overrides={note: "the old file"})
    updated = replace(state(shop=CART2), overrides={note: "the new file"})
    assert wanted(updated, saved, []) == saved
    assert wanted(updated, saved, [CART2]) == updated


def test_artifacts_that_the_repository_has_lost_stay_saved():
    saved = replace(FULL, artifacts={CART: ("aa", 1)})
    assert wanted(FULL, saved, []).artifacts == {CART: ("aa", 1)}
    other = replace(FULL, artifacts={CART: ("cc", 1)})
    assert wanted(other, saved, []).artifacts == {CART: ("cc", 1)}


def removed(events, before=None, shown=EMPTY):
    return removals(shown, FULL, [], events, before or Removals())


def test_what_the_product_removed_stays_wanted():
    found = removed([Event("1", APPLIED, SHOP), FAILURE])
    assert found.by_product == {SHOP} and wanted(EMPTY, FULL, [], found.by_product) == FULL
    assert removed([], found).by_product == {SHOP}, "members forget events"
    assert removed([], found, shown=FULL).by_product == set(), "the cluster has it"
    assert removed([], shown=state(shop2=CART2)).by_product == {SHOP}, "a new version starts"


def test_what_people_delete_is_not_wanted_whatever_the_clocks_say():
    assert removed([]).by_product == set()
    for at in ("0", "1", "3"):
        deleted = [FAILURE, Event(at, DELETED, SHOP)]
        assert removed(deleted, removed([FAILURE])).by_product == set()


def test_a_deletion_is_past_when_the_blueprint_is_there_again():
    deleted = [Event("1", DELETED, SHOP)]
    once = removed(deleted, shown=FULL)
    assert removed([*deleted, FAILURE], once).by_product == set(), "the members are not at one yet"
    twice = removed(deleted, once, shown=FULL)
    assert removed([*deleted, FAILURE], twice).by_product == {SHOP}
    again = [*deleted, Event("1.5", DELETED, SHOP), FAILURE]
    assert removed(again, twice).by_product == set()


def test_nothing_is_restored_beside_another_version_of_it():
    found = difference(FULL, state(shop2=CART2), {})
    assert found.missing == []
    assert [(s.kind, s.name) for s in found.newer] == [("no_blueprint", SHOP2), ("blueprint", SHOP)]
    assert [(s.kind, s.name) for s in difference(FULL, EMPTY, {}).missing] == [("blueprint", SHOP)]


def test_the_saved_libraries_of_the_same_slices_are_no_change():
    saved = replace(FULL, artifacts={CART: ("a", 1), "org.example:money:1.0.0": ("b", 2)})
    assert wanted(FULL, saved, [CART]) == saved
    assert wanted(state(shop=CART2), saved, [CART2]).artifacts == {}
