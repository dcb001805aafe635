# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plans that a serial play cannot roll."""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.cluster import Inventory
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run.batch import build_batch
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run.play_refusals import (
    wrong_plan,
    wrong_play,
    wrong_step,
)

THREE = ["n1", "n2", "n3"]


def steps(action, *hosts, **fields):
    return [{"host": host, "node": host, "action": action, **fields} for host in hosts]


def refusal(check, plan, host="n1", due=(), notes=None, **variables):
    result = {"plan": {"at": 1.0, "change": "restart", "everyone": THREE, "steps": [], **plan}}
    hostvars = {name: {"aether__plan": result} for name in THREE}
    for name in due:
        hostvars[name]["aether__due"] = {"at": 1.0, "is_serial": True}
    for name, note in (notes or {}).items():
        hostvars[name]["aether__host"] = {"unfinished_step": note}
    task = {"inventory_hostname": host, "hostvars": hostvars, "groups": {"aether_nodes": THREE}}
    task.update(ansible_play_hosts_all=THREE, ansible_play_hosts=THREE, ansible_play_batch=[host])
    inventory = Inventory({**task, **variables})
    return check(build_batch(inventory, rolls=True), inventory)


@pytest.mark.parametrize(
    ("plan", "playbook"),
    [
        ({"change": "upgrade", "anew": True}, "upgrade"),
        ({"change": "add", "steps": steps("restart", "n1", play=2)}, "add_node"),
    ],
)
def test_what_cannot_be_rolled_names_its_playbook(plan, playbook):
    assert refusal(wrong_plan, plan).endswith(f"pragmatica.aether.{playbook} [needs_playbook]")


def test_the_roles_form_a_cluster_host_by_host():
    plan = {"change": "start", "steps": steps("form", *THREE)}
    assert not refusal(wrong_plan, plan)


def test_a_replacement_is_refused_before_its_plan_stops_the_old_node():
    assert "replace_node" in refusal(wrong_play, {}, aether_change="replace")


def test_a_member_that_is_down_must_start_before_another_restarts():
    assert refusal(wrong_plan, {"steps": steps("join", "n1") + steps("restart", "n3")}) == ""
    plan = {"steps": steps("join", "n3") + steps("restart", "n1")}
    assert "[unsafe_order]" in refusal(wrong_plan, plan)


def test_the_two_plays_need_what_the_refused_one_has():
    message = refusal(wrong_plan, {"steps": steps("restart", "n3", "n1")})
    assert "Carry over the variables of your play to both, and its other roles" in message


def test_no_member_stops_while_a_later_one_waits_for_its_after_hook():
    plan = {"steps": steps("restart", *THREE)}
    assert refusal(wrong_plan, plan, notes={"n1": "restart after-hook"}) == ""
    assert "[unsafe_order]" in refusal(wrong_plan, plan, notes={"n3": "restart after-hook"})


def test_no_step_follows_one_that_a_rescue_or_a_condition_has_skipped():
    plan = {"steps": steps("restart", *THREE)}
    assert refusal(wrong_step, plan, "n2", due=["n2", "n3"]) == ""
    assert refusal(wrong_step, plan, "n2", due=THREE).startswith("The plan has a step for n1")


def test_no_step_follows_a_lost_host():
    assert "[lost_host]" in refusal(wrong_play, {}, "n3", ansible_play_hosts=["n1", "n3"])
