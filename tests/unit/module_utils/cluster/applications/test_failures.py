# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which blueprints the product removed by itself, by the events."""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.applications.failures import (  # noqa: E501
    APPLIED,
    BEGUN,
    DELETED,
    FAILED,
    STARTED,
    Event,
    not_started,
    removed_by_product,
    short_reason,
)

SHOP, CART, PAY = "org.example:shop:1.0.0", "org.example:cart:2.0.0", "org.example:pay:1.0.0"


def happened(*events):
    """Events of ``(kind, what)`` or ``(kind, artifact, node)``, a second apart."""
    return [_event("T%02d" % second, *event) for second, event in enumerate(events)]


def _event(at, kind, what, node="n1"):
    if kind in (APPLIED, DELETED):
        return Event(at, kind, what)
    return Event(at, kind, "", what, node, "it broke" if kind == FAILED else "")


def test_a_failure_names_the_blueprint_and_its_reason():
    failure = removed_by_product(happened((APPLIED, SHOP), (FAILED, CART)), present=[])[SHOP]
    assert (failure.artifact, failure.reason) == (CART, "it broke")


def test_a_stack_trace_is_cut_down_to_its_cause():
    trace = "Wrapped at a.B.c(B.java:1) Caused by: IllegalStateException: no at a.D.e(D.java:2)"
    assert short_reason(f"{trace} ... 3 more") == "IllegalStateException: no"


@pytest.mark.parametrize(
    "events, why",
    [
        ([(APPLIED, SHOP), (FAILED, CART), (DELETED, SHOP)], "somebody deleted it afterwards"),
        ([(APPLIED, SHOP), (FAILED, CART), (APPLIED, SHOP)], "it was applied again"),
        ([(APPLIED, SHOP), (FAILED, CART), (BEGUN, CART), (STARTED, CART)], "it started later"),
        ([(APPLIED, SHOP), (STARTED, CART)], "nothing failed"),
    ],
)
def test_not_removed_by_the_product(events, why):
    assert removed_by_product(happened(*events), present=[]) == {}, why


def test_a_blueprint_that_is_there_was_not_removed():
    assert removed_by_product(happened((APPLIED, SHOP), (FAILED, CART)), present=[SHOP]) == {}


def test_a_start_on_another_node_does_not_make_up_for_the_failure():
    events = happened((APPLIED, SHOP), (FAILED, CART, "n1"), (STARTED, CART, "n2"))
    assert list(removed_by_product(events, present=[])) == [SHOP]


def test_slices_that_did_not_start():
    events = happened((FAILED, CART), (FAILED, PAY), (BEGUN, PAY), (STARTED, PAY))
    assert {a: f.reason for a, f in not_started(events).items()} == {CART: "it broke"}


def test_the_start_that_is_told_right_after_a_failure_is_none():
    events = happened((APPLIED, SHOP), (BEGUN, CART), (FAILED, CART), (STARTED, CART))
    assert list(not_started(events)) == [CART]
    assert list(removed_by_product(events, present=[])) == [SHOP]


def test_a_missing_section_is_named_without_its_wrapping():
    text = "Unexpected slice loading error: Composite:\n  Config section not found: database.x"
    assert short_reason(text) == "Config section not found: database.x"
