# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The values of aether_slice_instances, and the counts that follow from them."""

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.applications.blueprints import (  # noqa: E501
    Slice,
    from_toml,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.applications.count_rule import (  # noqa: E501
    counts_for,
    lowering_warnings,
    read_rule,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.variables import typed
from hypothesis import given
from hypothesis import strategies as st

NAME = "org.example:cart"
CART = Slice(f"{NAME}:1.0.0", 3, 2)


def ruled(value, members, entry=CART):
    return counts_for(read_rule(value), [entry], members)


@pytest.mark.parametrize(("members", "count"), [(3, 3), (5, 4), (7, 6), (15, 12)])
def test_a_share_is_rounded_up(members, count):
    assert ruled("80%", members).counts == {CART.artifact: count}


@pytest.mark.parametrize(
    "value", [4, "4", " 80 %\n", {NAME: 4}, f"{NAME}: 80%", f'{{"{NAME}": 4}}']
)
def test_the_forms_of_inventories_and_commands(value):
    assert ruled(typed("aether_slice_instances", value), 5).counts == {CART.artifact: 4}


@pytest.mark.parametrize(
    "value", [0, -1, 0.8, True, False, "0%", "101%", "all", "2.5", [3], "a: ["]
)
def test_a_bad_amount_is_refused(value):
    for form in (value, {NAME: value}):
        with pytest.raises(ValueError, match="from 1% to 100%"):
            typed("aether_slice_instances", form)


@pytest.mark.parametrize(
    ("name", "advice"), [(CART.artifact, "without its version"), ("cart", "GROUP:"), (3, "GROUP:")]
)
def test_a_bad_name_is_refused(name, advice):
    with pytest.raises(ValueError, match=advice):
        read_rule({name: 2})


@pytest.mark.parametrize("value", [4.0, "4.0", "80.0%", {NAME: 4.0}, f"{NAME}: 4.00"])
def test_a_whole_number_may_come_from_a_division(value):
    assert ruled(typed("aether_slice_instances", value), 5).counts == {CART.artifact: 4}


@pytest.mark.parametrize("name", ["org.example:Cart", "Org.Example:cart", "org.example:CART:1.0.0"])
def test_a_name_with_capitals_gets_its_spelling(name):
    with pytest.raises(ValueError, match=f"(as|version:) {NAME}(: .* no capital letters)?$"):
        read_rule({name: 2})


def test_an_unknown_name_gets_the_nearest():
    (warning,) = ruled({"org.example:card": 2}, 3).warnings
    assert warning.endswith(f"The nearest is {NAME}.")
    assert not counts_for(read_rule({NAME: 2}), [], 3).warnings


def test_only_its_name_scales_a_singleton():
    single = Slice(CART.artifact, 1, 1)
    assert ruled("100%", 3, single).counts == {}
    assert "singleton" in ruled("100%", 3, single).notes[0]
    assert ruled({NAME: "100%"}, 3, single).counts == {CART.artifact: 3}


@given(st.integers(1, 9), st.integers(3, 7), st.integers(1, 4), st.integers(4, 9))
@pytest.mark.lengthy
def test_the_short_form_corrects_what_a_name_refuses(count, members, minimum, maximum):
    text = f'id = "org.example:shop:1.0.0"\n[[slices]]\nartifact = "{CART.artifact}"\n'
    text += f"instances = 4\nminAvailable = {minimum}\nmaxInstances = {maximum}\n"
    (entry,) = from_toml(text)[0].slices
    possible = range(max(minimum, 3), min(maximum, members) + 1)
    nearest = sorted(possible, key=lambda number: abs(number - count))[:1]
    short = ruled(count, members, entry)
    named = ruled({NAME: count}, members, entry)
    assert list(short.counts.values()) == nearest and not short.refusals
    assert bool(short.notes) == bool(named.refusals) == (count not in possible)


def test_a_new_version_warns_of_a_lower_count():
    running = {f"{NAME}:0.9.0": 5}
    assert "5 -> 3" in lowering_warnings(running, [CART], ruled=())[0]
    assert lowering_warnings(running, [CART], ruled=[CART.artifact]) == []
    assert lowering_warnings({}, [CART], ruled=()) == []
