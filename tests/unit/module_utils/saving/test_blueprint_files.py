# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Files of blueprints: given by the user, or kept in a configuration override."""

from __future__ import annotations

from dataclasses import replace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.applications.blueprints import (  # noqa: E501
    Blueprint,
    Slice,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.blueprint_files import (
    as_note,
    fits,
    note_of,
    text_of,
    whole_file,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.difference import difference
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.state import (
    Kept,
    Part,
    State,
)

CART, SHOP = "org.example:cart:1.0.0", "org.example:shop:1.0.0"
KEPT = Kept(SHOP, (Part(CART, 2, 1),))


def test_a_given_file_must_have_what_the_cluster_has():
    entries = [Slice(CART, 2, 1), Slice(CART, 3, 1), Slice(CART, 2, 2)]
    assert [fits(Blueprint(SHOP, (entry,)), KEPT) for entry in entries] == [True, False, False]
    assert fits(Blueprint(SHOP, (entries[2],)), Kept(SHOP, (Part(CART, 2),))), (
        "it may hide minimums"
    )
    assert not fits(Blueprint(CART, (entries[0],)), KEPT)


def kept_as(note):
    return whole_file(State((KEPT,), overrides={note_of(SHOP): note}), KEPT)


def test_the_file_in_the_override_is_the_one_that_was_applied():
    text = text_of(KEPT) + "# mine\n"
    assert kept_as(as_note(text)) == text
    assert kept_as(as_note(text.replace("cart:1.0.0", "cart:0.9.0"))) == ""


def test_the_file_gets_the_numbers_that_the_cluster_has_by_now():
    text, more = text_of(KEPT), "\n[security]\nword = 1\n"
    scaled = text.replace("instances = 2", "instances = 3")
    assert kept_as(as_note(scaled)) == text
    assert kept_as(as_note(scaled + more)) == ""
    lowered = kept_as(as_note(text.replace("minAvailable = 1", "minAvailable = 2") + more))
    assert "minAvailable = 1" in lowered and lowered.endswith(more)


def test_the_file_stays_known_when_the_autoscaler_has_raised_its_minimum():
    text = text_of(Kept(SHOP, (Part(CART, 5, 3),))) + "# mine\n"
    scaled = Kept(SHOP, (Part(CART, 5, 4),))
    state = State((scaled,), {CART: 4}, overrides={note_of(SHOP): as_note(text)})
    assert whole_file(state, scaled) == text
    restored = replace(state, blueprints=(Kept(SHOP, (Part(CART, 5, 3),)),))
    assert difference(state, restored, {}).sentences() == []


@pytest.mark.parametrize(
    ("running", "is_newer"),
    [((), False), ((KEPT,), True), ((replace(KEPT, id="org.example:shop:2.0.0"),), True)],
    ids=["deleted", "runs", "another_version"],
)
def test_another_file_is_newer_state_only_while_its_application_is_there(running, is_newer):
    saved = State((KEPT,), {CART: 2}, overrides={note_of(SHOP): as_note(text_of(KEPT))})
    now = State(running, overrides={note_of(SHOP): as_note(text_of(KEPT) + "# later\n")})
    found = difference(saved, now, {})
    assert any(step.kind == "override" for step in found.newer) == is_newer
    assert [step.value for step in found.steps() if step.kind == "override"] == [
        saved.overrides[note_of(SHOP)]
    ]


@pytest.mark.parametrize("note", ["", "1", "[]", "[" * 99_999, "no JSON", '"no TOML"'])
def test_an_override_without_a_file_is_as_none(note):
    assert kept_as(note) == ""
