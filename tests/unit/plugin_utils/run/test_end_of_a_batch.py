# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Whether a host ends the run of a user's play, and whether it verifies the cluster then."""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.plugin_utils import run_state
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.cluster import Inventory
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run import batch

THREE = ["n1", "n2", "n3"]


def plan_for_n3(change, action):
    return {"change": change, "steps": [{"host": "n3", "node": "n3", "action": action}]}


@pytest.mark.parametrize(
    ("plan", "is_n3_certain", "healthy", "end"),
    [
        ({}, True, THREE, "continues"),
        ({}, False, THREE, "verifies"),
        ({"stays_stopped": True}, False, [], "unlocks"),
        (plan_for_n3("restart", "restart"), False, THREE, "verifies"),
        (plan_for_n3("start", "join"), False, ["n1", "n2"], "warns"),
        (plan_for_n3("start", "join"), True, ["n1", "n2"], "continues"),
        (plan_for_n3("start", "join"), False, [], "continues"),
        (plan_for_n3("start", "restart"), False, ["n1", "n2"], "continues"),
        (plan_for_n3("add", "join"), False, ["n1", "n2"], "continues"),
    ],
)
def test_n2_ends_the_run_if_n3_may_be_skipped(monkeypatch, plan, is_n3_certain, healthy, end):
    of_role = {"n1": True, "n2": True, "n3": is_n3_certain}
    monkeypatch.setattr(batch, "hosts_of_role", lambda _inventory: of_role)
    monkeypatch.setattr(run_state.HostResults, "healthy_in_plan", healthy)
    result = {"plan": {"at": 1.0, "change": "start", "everyone": THREE, "steps": [], **plan}}
    hostvars = {name: {"aether__plan": result} for name in THREE}
    task = {"inventory_hostname": "n2", "hostvars": hostvars, "groups": {"aether_nodes": THREE}}
    task.update(ansible_play_hosts_all=THREE, ansible_play_hosts=THREE, ansible_play_batch=["n2"])
    built = batch.build_batch(Inventory(task), rolls=True).end
    assert built.is_last == (end != "continues")
    assert built.verifies == (end == "verifies")
    assert built.left_down == (["n3"] if end == "warns" else [])
