# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""When lowered counts come back, and what the plan says about the lowest capacity."""

from dataclasses import replace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members import (
    serving_capacity,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.host import Host
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.plan import (
    Plan,
    Step,
)

CART = "org.example:cart:1.0.0"
ACTIONS = {"~": "restart", "+": "join", "-": "stop", "<": "prepare", ">": "finish", "!": "restart"}
# The members before, the steps, and the members afterwards.
TO_FIVE = ("123", "~1 +4 ~2 ~3 +5", "12345")
TO_FOUR = ("123", "~1 ~2 ~3 +4", "1234")
TO_THREE = ("12345", "~3 -5 ~2 -4 ~1", "123")
RESTART = ("123", "~2 ~3 ~1", "123")
REPLACE = ("12", "+3 ~2 ~1", "123")
NEW_ADDRESS = ("12", "<2 +3 !2 >3 ~1", "123")
NEW_NODE_WAITS = ("12", "<2 +3 !2 ~1 >3", "123")
RESTART_OF_FIVE = ("12345", "~2 ~3 ~4 ~5 ~1", "12345")
NAMES = {TO_FIVE: "add", TO_FOUR: "add", TO_THREE: "remove", NEW_ADDRESS: "replace"}


def steps_of(change, count):
    running, order, peers = change
    steps = []
    for number, (sign, node) in enumerate(order.split(), start=1):
        known = {"number": number, "running": tuple(running), "numbers": {CART: (count, 2)}}
        known.update(drain=sign in "~-!", skips_drain=sign == "!")
        steps.append(Step(node, ACTIONS[sign], tuple(peers), **known))
        running = steps[-1].running_after
    most = serving_capacity.tightest_count(steps) if change is TO_THREE else 0
    return [replace(step, most_instances=most) for step in steps]


def plan_says(change, count, cpus=(), is_graceful=True, **settings):
    plan = Plan(NAMES.get(change, "restart"), tuple(steps_of(change, count)))
    settings = {"is_reached": True, "graceful": is_graceful, "has_keeper": True, **settings}
    hosts = [Host(node, **settings) for node in "12345"]
    return " ".join(serving_capacity.worst_moment(plan, {CART: count}, hosts, cpus))


@pytest.mark.parametrize(
    ("change", "count", "numbers"),
    [
        (TO_FIVE, 3, [1, 2, 3, 4]),
        (TO_FIVE, 5, []),  # an instance without room would spoil the next node's sync
        (TO_FOUR, 3, [3]),
        (TO_THREE, 3, []),
        (RESTART, 3, []),
        (REPLACE, 3, []),
    ],
)
def test_counts_come_back_unless_the_next_drain_needs_the_room(change, count, numbers):
    steps = steps_of(change, count)
    assert [s.number for s in steps if serving_capacity.restores_counts(s, steps)] == numbers


@pytest.mark.parametrize(
    ("change", "count", "words"),
    [
        (TO_FIVE, 3, "During step 1, only 2 of the 3 instances of cart serve."),
        (TO_FIVE, 2, "keeps its number of instances"),
        (TO_FOUR, 3, "During steps 1 to 3, only 2 of the 3 instances of cart serve."),
        (TO_THREE, 3, "During steps 1 to 5, only 2 of the 3 instances of cart serve."),
        (RESTART, 3, "During steps 1 to 3, only 2 of the 3 instances of cart serve."),
        (REPLACE, 3, "During steps 1 to 3, only 2 of the 3 instances of cart serve."),
        (NEW_ADDRESS, 3, "During steps 1 to 3, only 1 of the 3 instances of cart serves."),
        (NEW_NODE_WAITS, 3, "During steps 1 to 4, only 1 of the 3 instances of cart serves."),
        (RESTART_OF_FIVE, 4, "During steps 1 to 5, only 3 of the 4 instances of cart serve."),
    ],
)
def test_the_plan_names_the_worst_moment(change, count, words):
    assert words in plan_says(change, count)


@pytest.mark.parametrize(
    "setting", [{"has_hooks": True}, {"must_drain": True}, {"maintenance": "x"}]
)
def test_an_instance_does_not_count_once_its_member_has_left_the_load_balancer(setting):
    assert "only 1 of the 3" in plan_says(RESTART, 3, **setting)


def test_without_a_health_check_no_member_leaves_the_load_balancer():
    assert "keeps its number" in plan_says(RESTART_OF_FIVE, 4, has_keeper=False)


def test_without_a_drain_each_stop_can_cost_an_instance():
    assert "During steps 1, 3, 4, only" in plan_says(TO_FIVE, 3, is_graceful=False)


@pytest.mark.parametrize(("cpu", "then", "advises"), [(0.6, "90 %", False), (0.8, "120 %", True)])
def test_the_plan_names_switchover_above_90_percent(cpu, then, advises):
    lines = plan_says(TO_FIVE, 3, [cpu] * 3)
    assert then in lines
    assert ("switchover" in lines) is advises


def test_idle_members_do_not_hide_the_busy_ones():
    assert "120 %" in plan_says(TO_THREE, 3, [0.8, 0.0, 0.8, 0.0, 0.8])
