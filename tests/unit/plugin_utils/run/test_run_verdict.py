# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the end of a run demands, repairs and waits for, with a plan and without one."""

import pytest
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run import run_end
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run_state import RunState

CART = "org.example:cart:1.0.0"
PLAN = {
    "change": "add",
    "at": 2.5,
    "steps": [{"node": "n1", "host": "n1", "action": "restart"}],
    "members": ["n1", "n2", "n3"],
    "everyone": ["n1"],
    "slice_instances": 3,
}
NO_STEPS = {**PLAN, "steps": []}
DRY_RUN = {"ansible_check_mode": True}
GRACEFUL = {"aether_graceful": True}
PLAIN = {"aether_graceful": False}
LEFT = {"members": ["n1", "n2"], "msg": "The window has closed."}
STUCK = {"restart": ["n2", "n3"]}
LOST = {"problems": ["n2 lacks GET /cart."]}


def end_of(plan, variables=None, **results):
    """``plan``: None for the playbook verify. ``results``: what the tasks have registered."""
    registered = {f"aether__{name}": result for name, result in results.items()}
    run = RunState({"n1": {"aether__plan": {"plan": plan}, **registered}}, "n1")
    return run_end.build_run_end(run, variables or {})


@pytest.mark.parametrize(
    ("plan", "variables", "status", "is_enough", "warns"),
    [
        (None, {}, {"settled": True}, True, False),
        (None, {}, {"has_minimum": True}, False, True),
        (PLAN, {}, {"has_minimum": True}, True, True),
        (PLAN, {}, {"has_minimum": False}, False, True),
        ({**PLAN, "ran": {CART: 2}}, DRY_RUN, {}, True, False),
    ],
)
def test_only_a_change_may_end_with_the_minimum(plan, variables, status, is_enough, warns):
    end = end_of(plan, variables, status=status)
    assert end.has_enough_instances is is_enough
    assert (run_end.WITHHELD in end.closing_lines) is warns


def test_the_cluster_must_be_complete():
    end = end_of({**PLAN, "left_down": ["n4"]})
    assert (end.require, end.members, end.retired) == ("complete", PLAN["members"], [])
    assert end_of({**PLAN, "retired": ["n4"]}).retired == ["n4"]
    assert end_of(None).require == "complete"


def test_a_majority_is_enough_after_the_window_has_closed():
    end = end_of(PLAN, left=LEFT)
    assert (end.require, end.members, end.sets_counts) == ("majority", ["n1", "n2"], False)
    assert LEFT["msg"] in end.closing_lines


def test_a_member_that_was_left_out_is_named():
    end = end_of({**PLAN, "left_down": ["n3"]})
    assert end.require == "majority"
    assert "has left out n3" in " ".join(end.closing_lines)


@pytest.mark.parametrize(
    ("plan", "variables", "health", "graceful", "plain"),
    [
        (PLAN, PLAIN, STUCK, [], ["n2", "n3"]),
        (PLAN, GRACEFUL, STUCK, ["n2"], []),
        (PLAN, GRACEFUL, {"failure": STUCK}, [], ["n2", "n3"]),
        (PLAN, {}, {}, [], []),
        (None, {}, STUCK, [], []),
    ],
)
def test_only_a_run_with_the_lock_restarts_stuck_members(plan, variables, health, graceful, plain):
    end = end_of(plan, variables, health=health)
    assert (end.graceful_restarts, end.plain_restarts) == (graceful, plain)
    assert end.may_restart is (plan is not None)


def test_a_member_that_is_stuck_after_the_last_round_fails_the_run():
    rounds = end_of(PLAN, health=STUCK).restart_rounds
    assert (rounds, end_of(PLAN).restart_rounds) == ([4, 3, 2, 1, 0], [0])
    may_restart = [end_of(PLAN, {"aether__restarts_left": left}).may_restart for left in rounds]
    assert may_restart == [True, True, True, True, False]


@pytest.mark.parametrize(
    ("plan", "variables", "routes", "repairs", "fails"),
    [
        (PLAN, {}, {}, False, False),
        (PLAN, {}, LOST, True, True),
        (PLAN, {}, {"extra_instances": [CART]}, True, False),
        (PLAN, DRY_RUN, LOST, True, False),
        (None, DRY_RUN, LOST, False, True),
    ],
)
def test_lost_routes_fail_unless_a_dry_run_would_repair(plan, variables, routes, repairs, fails):
    end = end_of(plan, variables, status={"routes": routes})
    assert end.repairs_routes is repairs
    named = [line.removeprefix("- ") for line in end.msg.splitlines()[1:-1]]
    assert named == (LOST["problems"] if fails else [])
    assert end.msg.endswith("[lost_routes]") if fails else end.msg == ""


@pytest.mark.parametrize(
    ("plan", "variables", "expected"),
    [
        (PLAN, PLAIN, (True, False, True)),
        (PLAN, GRACEFUL, (True, True, True)),
        (PLAN, DRY_RUN, (False, False, False)),
        (NO_STEPS, GRACEFUL, (False, False, True)),
        (NO_STEPS, DRY_RUN, (False, False, True)),
    ],
)
def test_drains_end_and_counts_rise_after_the_steps(plan, variables, expected):
    end = end_of(plan, variables)
    assert (end.ends_drains, end.restores_counts_first, end.sets_counts) == expected


def test_a_later_playbook_does_not_set_the_counts_again():
    assert not end_of(PLAN, verified_plan=PLAN["at"]).sets_counts


@pytest.mark.parametrize(
    ("plan", "variables", "health", "seconds"),
    [
        (NO_STEPS, {}, {}, (30, 30)),
        (None, {}, {}, (0, 30)),
        (PLAN, DRY_RUN, {}, (30, 0)),
        (PLAN, {}, {"settled": True}, (30, 0)),
        ({**PLAN, "left_down": ["n3"]}, {}, {}, (30, 30)),
        ({**NO_STEPS, "left_down": ["n3"]}, {}, {}, (0, 0)),
    ],
)
def test_it_waits_only_for_instances_that_can_come(plan, variables, health, seconds):
    end = end_of(plan, variables, health=health)
    assert (end.settle_timeout, end.status_timeout) == seconds


@pytest.mark.parametrize(
    ("variables", "port"), [({}, 8099), (DRY_RUN, 0), ({"aether_keeper": False}, 0)]
)
def test_it_asks_only_keepers_that_run(variables, port):
    assert end_of(PLAN, {"aether_keeper_port": 8099, **variables}).keeper_port == port


@pytest.mark.parametrize(("active", "is_named"), [(0, False), (1, True), (2, False)])
def test_only_a_slice_with_fewer_instances_is_called_smaller(active, is_named):
    end = end_of({**PLAN, "ran": {CART: 2}}, status={"slices": {"n1": [CART] * active}})
    assert ("instances before" in " ".join(end.closing_lines)) is is_named


def test_an_unknown_view_loses_no_slice_of_an_empty_cluster():
    assert end_of(PLAN, status={"document": {"slices": None}}).unsettled == []


@pytest.mark.parametrize(
    ("plan", "variables", "is_advised"),
    [
        (PLAN, {}, True),
        (PLAN, DRY_RUN, False),
        (PLAN, {"groups": {}}, False),
        (NO_STEPS, {}, False),
        ({**PLAN, "change": "restart"}, {}, False),
    ],
)
def test_monitoring_is_advised_after_a_change_of_members(plan, variables, is_advised):
    end = end_of(plan, {"groups": {"aether_monitoring": ["m1"]}, **variables})
    assert (run_end.WATCH in end.closing_lines) is is_advised


def test_only_a_change_reports_the_repairs_of_the_run(monkeypatch, tmp_path):
    monkeypatch.setattr(run_end.C, "DEFAULT_LOCAL_TMP", str(tmp_path))
    for damage in ("routes", ""):
        run_end.RepairLog(str(tmp_path)).note(damage)
    assert end_of(PLAN).repairs[0].startswith("Repaired routes")
    assert end_of(None).repairs == []


@pytest.mark.parametrize(
    ("plan", "variables", "left", "fails"),
    [
        (PLAN, {}, None, True),
        (PLAN, DRY_RUN, None, False),
        (PLAN, {}, LEFT, False),
        (None, DRY_RUN, None, True),
    ],
)
def test_an_open_route_fails_the_run_unless_steps_are_left(plan, variables, left, fails):
    end = end_of(plan, variables, status={"routes": {"open": ["GET /admin is open."]}}, left=left)
    assert end.msg == ("GET /admin is open. [open_route]" if fails else "")


def test_a_dry_run_predicts_that_a_member_stays_down():
    plan = {**PLAN, "stays_down": ["n3"]}
    dry_end = end_of(plan, DRY_RUN)
    assert "no step starts n3" in dry_end.msg and not dry_end.awaits_members
    real_end = end_of(plan)
    assert real_end.msg == "" and real_end.awaits_members


@pytest.mark.parametrize(("plan", "message"), [(None, "Cut off. [unfinished_deploy]"), (PLAN, "")])
def test_an_unfinished_deployment_fails_only_verify(plan, message):
    assert end_of(plan, status={"unfinished_deployments": ["Cut off."]}).msg == message


@pytest.mark.parametrize(
    ("variables", "delegated"),
    [
        ({**GRACEFUL, "aether_before_member": "hook.yml"}, []),
        ({**PLAIN, "aether_before_member": "hook.yml"}, STUCK["restart"]),
        (GRACEFUL, STUCK["restart"]),
    ],
)
def test_a_graceful_restart_with_hooks_is_not_delegated(variables, delegated):
    assert end_of(PLAN, variables, health=STUCK).delegated_restarts == delegated


@pytest.mark.parametrize(
    ("counts", "are_set"),
    [({}, False), ({"counts_first": {CART: 2}}, True), ({"counts_last": {CART: 2}}, True)],
)
def test_counts_are_set_only_if_the_plan_has_some(counts, are_set):
    assert end_of({**PLAN, "slice_instances": None, **counts}).sets_counts is are_set


@pytest.mark.parametrize(("generation", "are_set"), [("rc4", True), ("alpha", False)])
def test_a_removal_on_rc4_lowers_counts_that_rose_after_its_plan(generation, are_set):
    plan = {**PLAN, "slice_instances": None, "change": "remove", "generation": generation}
    assert end_of(plan).sets_counts is are_set


@pytest.mark.parametrize(("change", "has_shrunk"), [("remove", True), ("add", False)])
def test_only_a_removal_has_shrunk_the_cluster(change, has_shrunk):
    assert end_of({**PLAN, "change": change}).has_shrunk is has_shrunk
