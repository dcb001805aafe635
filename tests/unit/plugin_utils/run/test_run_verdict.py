# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the end of a run demands, restarts and waits for, with a plan and without one."""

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
LEFT = {"members": ["n1", "n2"], "msg": "The window has closed."}
STUCK = {"failure": {"restart": ["n2", "n3"]}}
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
    assert (end.require, end.members) == ("complete", PLAN["members"])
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
    ("plan", "health", "stuck"), [(PLAN, STUCK, ["n2", "n3"]), (PLAN, {}, []), (None, STUCK, [])]
)
def test_only_a_run_with_the_lock_restarts_stuck_members(plan, health, stuck):
    end = end_of(plan, health=health)
    assert end.stuck == stuck
    assert end.may_restart is (plan is not None)


def test_a_member_that_is_stuck_after_the_last_round_fails_the_run():
    rounds = [4, 3, 2, 1, 0]
    may_restart = [end_of(PLAN, {"aether__restarts_left": left}).may_restart for left in rounds]
    assert may_restart == [True, True, True, True, False]


@pytest.mark.parametrize(
    ("plan", "variables", "routes", "waits", "fails"),
    [
        (PLAN, {}, {}, False, False),
        (PLAN, {}, LOST, True, True),
        (PLAN, DRY_RUN, LOST, False, False),
        (None, DRY_RUN, LOST, False, True),
    ],
)
def test_lost_routes_fail_all_but_the_dry_run_of_a_change(plan, variables, routes, waits, fails):
    end = end_of(plan, variables, status={"routes": routes})
    assert end.awaits_routes is waits
    named = [line.removeprefix("- ") for line in end.msg.splitlines()[1:-1]]
    assert named == (LOST["problems"] if fails else [])
    assert end.msg.endswith("[lost_routes]") if fails else end.msg == ""


@pytest.mark.parametrize(
    ("plan", "variables", "are_set"),
    [(PLAN, {}, True), (PLAN, DRY_RUN, False), (NO_STEPS, {}, True), (NO_STEPS, DRY_RUN, True)],
)
def test_counts_rise_after_the_steps(plan, variables, are_set):
    assert end_of(plan, variables).sets_counts is are_set


def test_only_a_change_repeats_the_warnings_of_its_steps(monkeypatch, tmp_path):
    monkeypatch.setattr(run_end.C, "DEFAULT_LOCAL_TMP", str(tmp_path))
    for _time in range(2):
        run_end.StepLog(str(tmp_path)).note_warning("n2 gets no traffic.")
    warning = "Warning: n2 gets no traffic."
    assert end_of(PLAN).closing_lines.count(warning) == 1
    assert end_of(PLAN).unsettled == [warning]
    assert warning not in end_of(None).closing_lines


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
    ("counts", "are_set"),
    [({}, False), ({"change": "remove"}, True), ({"counts_last": {CART: 2}}, True)],
)
def test_counts_are_set_only_if_the_plan_has_some_or_removes_members(counts, are_set):
    assert end_of({**PLAN, "slice_instances": None, **counts}).sets_counts is are_set
