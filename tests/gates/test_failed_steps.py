# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Whole runs in which a join or the last check fails. conditions/ has the quick cases."""

from __future__ import annotations

from functools import partial

import pytest
from local_hosts import play
from support.plays.gate_checks import OTHER_HEAP, assert_stopped

pytestmark = pytest.mark.processes
COMPLETE = "Wait until the cluster is complete"


def test_a_change_fails_if_a_member_is_down_at_its_end(hosts):
    hosts.host_variables["n3"].update(OTHER_HEAP)
    hosts.before(COMPLETE, "n3", partial(hosts.lose, "n2"))
    run = hosts.run([play("aether_roll", hosts="n3")])
    assert_stopped(run, "n3", COMPLETE, started=["n3"])


def test_a_growth_whose_nodes_get_no_seat_is_undone(five_hosts):
    hosts = five_hosts
    hosts.form(["n1", "n2", "n3"])
    for name in ("n1", "n2", "n3"):
        hosts.cluster.switch(name, never_swaps=True)
    hosts.before("Change the member and wait for sync", "n5", hosts.stop_waiting)
    run = hosts.run("pragmatica.aether.add_node")
    assert run.code != 0
    assert not run.locked
    assert sorted(hosts.cluster.running) == ["n1", "n2", "n3"]
    assert hosts.cluster.get("n1", "/cluster/config")["coreCount"] == 3


def test_no_restart_may_follow_the_last_round(empty_hosts):
    """The plugin has to see the variable of the loop."""
    role = {"name": "pragmatica.aether.aether_verify", "tasks_from": "restart_stuck.yml"}
    one_round = {"include_role": role, "loop_control": {"loop_var": "aether__restarts_left"}}
    show = {"name": "Show", "debug": {"msg": "{{ aether__ending.run_end.may_restart }}"}}
    tasks = [
        {"set_fact": {"aether__plan": {"plan": {"steps": [], "at": 1.0, "everyone": ["n1"]}}}},
        {"include_role": {**role, "tasks_from": "run_end.yml"}},
        *({**one_round, "loop": [1]}, show),
        *({**one_round, "loop": [0]}, show),
    ]
    run = empty_hosts.run([play(hosts="n1", tasks=tasks)])
    assert [result.message for result in run.of_task("Show")] == ["True", "False"]
