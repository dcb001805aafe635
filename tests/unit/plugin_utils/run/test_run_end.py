# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A run succeeds only if what ran before it still runs."""

import pytest
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run.run_end import (
    build_run_end,
    scaled_slices,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run_state import RunState

CART, TAX = "org.example:cart:1.0.0", "org.example:tax:1.0.0"


def end_with(verified=1.5, shown=(), **slices):
    """The cluster calls itself settled: it has all that it wants now."""
    plan = {"steps": [], "at": 2.5, "everyone": ["n1"], "ran": {CART: 2, TAX: 1}}
    status = {"settled": True, "has_minimum": True, "slices": slices}
    status["document"] = {"slices": shown}
    hostvars = {"n1": {"aether__plan": {"plan": plan}, "aether__status": status}}
    hostvars["n1"]["aether__verified_plan"] = verified
    return build_run_end(RunState(hostvars, "n1"), {})


@pytest.mark.parametrize("left, gone", [([], f"{CART}, {TAX}"), ([CART], TAX)])
def test_slice_that_has_vanished_fails_the_run(left, gone):
    end = end_with(n1=left, n2=left)
    assert not end.has_enough_instances
    assert end.unsettled[0].startswith(f"{gone} ran before this change")


def test_status_without_a_view_fails_the_run_and_calls_nothing_gone():
    end = end_with(shown=None, n1=[])
    assert not end.has_enough_instances
    assert end.unsettled == [f"No member shows whether {CART}, {TAX} still runs."]


@pytest.mark.parametrize("action", ["form", "join"])
def test_a_dry_run_raises_no_alarm_for_a_node_that_it_would_start(action):
    step = {"node": "n1", "host": "n1", "action": action}
    plan = {"steps": [step], "members": ["n1"], "at": 2.5, "everyone": ["n1"]}
    status = {"table": ["NO MAJORITY"], "release": ""}
    hostvars = {"n1": {"aether__plan": {"plan": plan}, "aether__status": status}}
    end = build_run_end(RunState(hostvars, "n1"), {"ansible_check_mode": True})
    assert end.closing_lines == ["This was a dry run. n1 would be started."]


def test_another_version_is_the_same_slice():
    assert end_with(n1=[CART, "org.example:tax:1.1.0"], n2=[CART]).has_enough_instances


def test_later_playbook_of_the_run_may_remove_a_slice():
    assert end_with(verified="2.5", n1=[TAX]).has_enough_instances


def test_lower_count_is_named():
    end = end_with(n1=[CART], n2=[TAX])
    assert end.has_enough_instances
    assert "cart wanted 2 instances before, and runs 1." in end.closing_lines


def test_a_removal_ends_with_the_inventory_and_then_with_monitoring():
    step = {"node": "n2", "host": "n2", "action": "stop"}
    plan = {"change": "remove", "steps": [step], "members": ["n1"], "at": 2.5}
    status = {"settled": True, "slices": {}}
    hostvars = {"n1": {"aether__plan": {"plan": plan}, "aether__status": status}, "n2": {}}
    groups = {"aether_nodes": ["n1", "n2"], "aether_monitoring": ["m1"]}
    end = build_run_end(RunState(hostvars, "n1"), {"aether_remove": "n2", "groups": groups})
    assert end.closing_lines[-2].startswith("Now take n2 out of aether_nodes")
    assert "pragmatica.aether.monitoring" in end.closing_lines[-1]


@pytest.mark.parametrize(("verdict", "shown"), [("", []), ("Scaled: cart.", ["Scaled: cart."])])
def test_the_last_lines_name_counts_only_if_they_have_changed(verdict, shown):
    scaling = {"changed": True, "verdict": verdict, "remarks": ["A remark."]}
    run = RunState({"n1": {"aether__counts": scaling}}, "n1")
    assert scaled_slices(run) == [*shown, "A remark."]
