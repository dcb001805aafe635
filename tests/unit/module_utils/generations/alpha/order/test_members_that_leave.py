# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Members that leave stay connected, and a change is judged against what ran before it."""

import contextlib
import time

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members import (
    drain,
    plan_info,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.repair_log import (
    RepairLog,
)
from support.clusters.routed import artifact
from support.plays.simulated_plays import April


@pytest.fixture
def members(tmp_path, monkeypatch):
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    with contextlib.ExitStack() as stack:
        yield lambda size, **switches: stack.enter_context(
            contextlib.closing(April(tmp_path, monkeypatch, size, **switches))
        )


def plan(plays, change="remove", **options):
    options.update(change=change, hosts=plays.hosts(), allow_overload=True)
    return plays.task(plan_info, **options)["plan"]["steps"]


def order(steps):
    return ", ".join(f"{step['action']} {step['node']}" for step in steps)


def carry_out(plays, steps):
    """After each start, every node that runs must be connected to every other."""
    for step in steps:
        plays.step(step)
        running = set(plays.cluster.running())
        for node in running if step["action"] != "stop" else ():
            seen = plays.cluster.get(node, "/api/status")["cluster"]["nodes"]
            assert running <= {peer["id"] for peer in seen}, f"{node} after {order([step])}"
    plays.cluster.wait_for_count("cart", 2)


@pytest.mark.parametrize(
    "size, leaving, drained, begins",
    [
        (5, "n5 n4", "", "restart n3, stop n5, restart n2, stop n4, restart n1"),
        (5, "n5 n4", "n5 n4", "restart n4, stop n5, restart n3"),
        (5, "n5 n4", "n4", "stop n4, restart n3"),
        (5, "n1 n5", "n5 n1", "stop n5, restart n4"),
        (7, "n7 n6", "n7 n6", "restart n6, stop n7"),
    ],
)
def test_no_member_is_cut_off(members, size, leaving, drained, begins):
    plays = members(size)
    for name in drained.split():
        plays.task(drain, name=name)
    steps = plan(plays, remove=leaving.split())
    carry_out(plays, steps)
    assert order(steps).startswith(begins)


@pytest.mark.parametrize("leaving", ["n5 n4", "n1 n5", "n2 n3"])
def test_returning_leader_finds_no_member_that_its_list_lacks(members, leaving):
    plays = members(5)
    plays.cluster.defaults["leads_at_once"] = True
    steps = plan(plays, remove=leaving.split())
    carry_out(plays, steps)
    assert order(steps).endswith(f"restart {min(plays.cluster.running())}")


def test_a_drain_that_must_succeed_keeps_its_room(members):
    plays = members(5)
    plays.cluster.deploy("shop", cart=3)
    hosts = [{**host, "must_drain": True} for host in plays.hosts()]
    plays.hosts = lambda: hosts
    assert order(plan(plays, remove=["n5", "n4"])).endswith("restart n1, stop n4")


def test_removal_resumes_when_only_the_leader_is_left_to_restart(members):
    plays = members(5)
    carry_out(plays, plan(plays, remove=["n5", "n4"])[:-1])
    plays.drift = {name: {"enabled": False} for name in ("n4", "n5")}
    rest = plan(plays, remove=["n5", "n4"])
    carry_out(plays, rest)
    assert order(rest) == "restart n1"


@pytest.mark.parametrize("has_event", [True, False])
def test_member_that_is_back_on_duty_still_lacks_its_address(members, has_event):
    plays = members(5)
    plays.task(drain, name="n4")
    time.sleep(0 if has_event else 32)
    plays.task(drain, name="n4", state="active")
    for node in () if has_event else plays.cluster.nodes.values():
        node.events.clear()
    assert order(plan(plays, remove=["n5", "n4"])).startswith("stop n4")


@pytest.mark.lengthy
def test_missed_connection_stops_the_change_and_the_next_plan_restores_it(members):
    plays = members(5)
    plays.cluster.defaults["misses_peer"] = "n4"
    first, _stop, third, *_rest = plan(plays, remove=["n5", "n4"])
    with pytest.raises(AetherError, match="n3 does not connect to n4"):
        plays.step(first)
    with pytest.raises(AetherError, match=r"n4 is to leave.*\[cut_off\]"):
        plays.step(third)
    assert plays.started == ["n3", "n3"]
    carry_out(plays, plan(plays, remove=["n5", "n4"]))


def test_application_that_vanishes_stops_the_change(members):
    plays = members(3)
    steps = plan(plays, "restart")
    plays.cluster.request("DELETE", "n1", f"/api/blueprint/{artifact('shop')}")
    plays.cluster.wait_for_count("cart", 0)
    with pytest.raises(AetherError, match=r"cart:1.0.0 ran before.*\[vanished\]"):
        plays.step(steps[0])
    assert plays.started == []


def test_while_writes_hang_only_the_oldest_member_restarts(members):
    plays = members(3)
    steps = plan(plays, "restart")
    plays.cluster.nodes["n1"].switches.lost_vote = True
    with pytest.raises(AetherError, match=r"longest: n1.*\[writes_hang\]"):
        plays.step(steps[0])
    plays.step(steps[-1])
    plays.step(steps[0])
    assert plays.started == ["n1", "n2"]


def test_repair_in_a_step_is_noted_for_the_last_lines(members, tmp_path):
    plays = members(5)
    began = time.time()
    steps = plan(plays, "restart")
    plays.step(steps[0])
    assert RepairLog(tmp_path).sentences(began) == []
    plays.cluster.lose_routes()
    plays.step(next(step for step in steps if step["node"] not in plays.cluster.hosts("cart")))
    [sentence] = RepairLog(tmp_path).sentences(began)
    assert sentence.startswith("Repaired the routes of cart")
    assert "may have been lost for up to" in sentence
