# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A plan names the members that stop without a drain, and the run then agrees with it."""

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.session import Session
from support.clusters.run_rules import planned_lowest_count, planned_undrained
from support.plays.readme_plays import readme_plays

pytestmark = [pytest.mark.lengthy, pytest.mark.usefixtures("quick_checks")]


def deploy_beside_shop(plays, **counts):
    for name, count in counts.items():
        plays.deploy("1.0.0", application=f"{name}-app", slices={name: count})


def run_as_planned(plays, change, **options):
    """Run the change with an OPERATOR key, and return the exceptions that its plan has named."""
    plays.use_key("OPERATOR")
    last_lines = plays.change(change, **options)
    planned = planned_undrained(plays.last.summary)
    assert planned.will <= plays.last.undrained <= planned.will | planned.may, last_lines
    return planned


def upgrade(plays):
    plays.name_another_jar()
    return run_as_planned(plays, "upgrade", trial_seconds=1.0)


def order(plays):
    return [step["node"] for step in plays.last.plan["steps"]]


def test_with_four_routed_slices_the_canary_and_the_next_member_are_not_drained(tmp_path):
    with readme_plays(tmp_path) as plays:
        deploy_beside_shop(plays, posts=3, tax=3)
        assert upgrade(plays) == (set(order(plays)[:2]), set())


def test_without_a_trial_only_the_first_member_is_not_drained(tmp_path):
    with readme_plays(tmp_path) as plays:
        deploy_beside_shop(plays, posts=3, tax=3)
        assert run_as_planned(plays, "restart") == ({order(plays)[0]}, set())


def test_a_slice_with_one_instance_may_cost_two_drains_and_run_twice(tmp_path):
    with readme_plays(tmp_path) as plays:
        deploy_beside_shop(plays, ledger=1)
        assert upgrade(plays) == (set(), set(order(plays)[:2]))
        assert "may run twice for a while: ledger." in plays.last.summary


def test_the_plan_goes_by_the_hosts_that_the_route_tables_have_forgotten(tmp_path):
    with readme_plays(tmp_path) as plays:
        plays.change("restart", dry=True)
        assert planned_undrained(plays.last.summary) == (set(), set())
        plays.cluster.lose_routes()
        assert run_as_planned(plays, "restart") == ({order(plays)[0]}, set())


@pytest.mark.slow
def test_five_members_have_room_for_each_drain(tmp_path):
    with readme_plays(tmp_path, size=5) as plays:
        deploy_beside_shop(plays, posts=3, tax=3)
        assert upgrade(plays) == (set(), set())


def test_a_removal_has_its_room_before_the_first_step(tmp_path):
    with readme_plays(tmp_path, size=5) as plays:
        plays.change("remove", dry=True, remove=["n5", "n4"])
        assert planned_undrained(plays.last.summary) == (set(), set())


def test_a_removal_that_may_lack_room_promises_no_drain(tmp_path):
    with readme_plays(tmp_path) as plays:
        deploy_beside_shop(plays, posts=3, tax=3)
        plays.change("remove", dry=True, remove=["n3"], allow_even=True, allow_small=True)
        assert planned_undrained(plays.last.summary).may == {"n1", "n2", "n3"}


def test_an_undrained_step_keeps_the_room_that_the_old_member_has_made(tmp_path, monkeypatch):
    """As replace_node with aether_old_host: that member is drained after the plan is made."""
    with readme_plays(tmp_path) as plays:
        plays.drain(name="n3", make_room=True, hold=False)
        plays.lose_host("n3")
        plan = plays._plan

        def plan_with_previous_counts(change, options):
            plan(change, options)
            for step in plays.last.plan["steps"]:
                step["numbers"] = {artifact: [3, 3] for artifact in step["numbers"]}

        said = []
        monkeypatch.setattr(plays, "_plan", plan_with_previous_counts)
        monkeypatch.setattr(Session, "say", lambda _session, line: said.append(line))
        plays.change("replace", replace="n3", confirmed_dead=["n3"])
        assert said
        assert not [line for line in said if "was autoscaled" in line]


@pytest.mark.parametrize(
    ("others", "verb"), [({}, "may"), ({"posts": 3, "tax": 3}, "will")], ids=["two", "four"]
)
def test_the_plan_of_a_move_names_the_stop_on_the_old_host(tmp_path, others, verb):
    with readme_plays(tmp_path) as plays:
        deploy_beside_shop(plays, **others)
        plays.give_new_host("n3")
        plays.change("replace", dry=True, replace="n3", confirmed_dead=["n3"], to_fence=True)
        assert "n3 stops for good on its old host" in plays.last.summary
        assert "n3" in getattr(planned_undrained(plays.last.summary), verb)


@pytest.mark.parametrize("dead", ["n2", pytest.param("n1", marks=pytest.mark.slow)])
def test_a_replacement_names_both_restarts_and_the_single_instance(tmp_path, dead):
    with readme_plays(tmp_path) as plays:
        deploy_beside_shop(plays, posts=3, tax=3)
        plays.lose_host(dead)
        planned = run_as_planned(plays, "replace", replace=dead, confirmed_dead=[dead])
        assert planned.will == set(plays.names) - {dead}
        assert planned_lowest_count(plays.last.summary) == 1
        assert "During steps 1 to 3, only 1" in plays.last.summary
