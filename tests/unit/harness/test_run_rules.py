# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Each of the three rules notices a fault, and accepts its exceptions."""

from __future__ import annotations

from dataclasses import replace

import pytest
from support.clusters.run_rules import (
    Count,
    Note,
    Promises,
    Snapshot,
    check_nothing_written,
    check_success,
    planned_counts,
    planned_drains,
)

CART, TAX = "org.example:cart:1.0.0", "org.example:tax:1.0.0"
ROUTES = dict.fromkeys(("n1", "n2", "n3"), frozenset({"/cart/"}))
CALM = Snapshot({CART: Count(3, 3)}, frozenset({("target", 1)}), routes=ROUTES)
LOWERED = replace(CALM, counts={CART: Count(2, 2)}, writes=frozenset({("target", 2)}))
NOTE = Note(is_held=True, restores={CART: Count(3, 3)}, lowered_to={CART: 2})
HELD = replace(LOWERED, notes={"n2": NOTE}, off_duty=frozenset({"n2"}))
KILLED = replace(HELD, notes={"n2": replace(NOTE, is_held=False)})
SAME_COUNTS = Promises(counts={})


def test_only_the_end_of_an_interrupted_run_may_precede_a_refusal():
    check_nothing_written(KILLED, CALM, is_dry_run=False)
    for before, is_dry_run in ((KILLED, True), (HELD, False)):
        with pytest.raises(AssertionError, match="Rule 1"):
            check_nothing_written(before, CALM, is_dry_run)


@pytest.mark.parametrize(
    ("before", "after", "promises", "rule", "subject"),
    [
        (CALM, LOWERED, SAME_COUNTS, 2, "cart"),
        (CALM, replace(CALM, counts={CART: Count(3, 2)}), SAME_COUNTS, 2, "cart"),
        (HELD, LOWERED, SAME_COUNTS, 2, "cart"),
        (CALM, replace(CALM, notes={"n2": NOTE}), SAME_COUNTS, 2, "n2"),
        (CALM, replace(CALM, extras={CART: 2}), SAME_COUNTS, 2, "cart"),
        (CALM, CALM, Promises(counts={CART: Count(2)}), 3, "cart"),
        (CALM, CALM, Promises(drained=["n3"]), 3, "n3"),
        (CALM, HELD, Promises(on_duty=["n2"]), 3, "n2"),
        (CALM, CALM, Promises(off_duty=["n2"]), 3, "n2"),
        (CALM, replace(CALM, routes={"n1": frozenset()}), Promises(keeps_routes=True), 3, "routes"),
    ],
)
def test_a_fault_counts_unless_the_last_lines_name_it(before, after, promises, rule, subject):
    with pytest.raises(AssertionError, match=f"Rule {rule}"):
        check_success(before, after, promises, "Warning: n22, go-cart", ["n3"])
    check_success(before, after, promises, f"Warning: {subject}", ["n3"])


@pytest.mark.parametrize("promise", [{"drained": ["n3"]}, {"counts": {CART: Count(2)}}])
def test_only_an_injected_fault_lets_the_last_lines_excuse_a_plan(promise):
    run = (CALM, CALM, Promises(are_planned=True, **promise), "Warning: n3, cart", ["n3"])
    with pytest.raises(AssertionError, match="the plan is wrong"):
        check_success(*run)
    check_success(*run, had_fault=True)


def test_a_plan_promises_the_drains_that_it_does_not_except():
    plan = (
        "Each member is drained before it stops, with these exceptions:\n"
        "i-0a, n2 will stop without a drain.\nn3 may stop without a drain."
    )
    assert planned_drains(plan, ["i-0a", "n2", "n3", "n4"]) == {"n4"}
    assert not planned_drains("Requests can fail while a member stops.", ["n4"])


def test_a_held_drain_keeps_its_room_until_it_ends():
    check_success(CALM, HELD, SAME_COUNTS, "")
    check_success(HELD, CALM, SAME_COUNTS, "")


def test_the_last_count_of_a_plan_is_the_promised_one():
    plan = "Instances before the first step: cart, tax 4 -> 2.\nInstances at the end: tax 2 -> 3."
    assert planned_counts(plan, [CART, TAX]) == {CART: Count(2), TAX: Count(3)}
