# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The last lines of a dry run, and of a removal."""

import pytest
from ansible_collections.pragmatica.aether.plugins.plugin_utils.report.closing_notes import (
    closing_notes,
    closing_table,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run_state import RunState

HOSTS = ["n1", "n2", "n3", "n4", "host5"]
MEMBERS = HOSTS[:3]


def run_with(actions, **plan):
    steps = [{"node": node, "host": node, "action": action} for node, action in actions.items()]
    plan = {"steps": steps, "at": 2.5, "everyone": MEMBERS, "members": MEMBERS, **plan}
    status = {"table": ["Needs attention:"], "release": "", "slices": {}}
    hostvars = {host: {} for host in HOSTS}
    hostvars["n1"] = {"aether__plan": {"plan": plan}, "aether__status": status}
    hostvars["host5"] = {"aether_node_id": "n5"}
    return RunState(hostvars, "n1")


@pytest.mark.parametrize(
    "actions, removed, sentences",
    [
        ({"n4": "stop", "n5": "stop"}, "n4,n5", "n4, n5 would be removed."),
        ({"n1": "restart"}, "n8,n9", "n8, n9 would be removed. n1 would be restarted."),
        ({"n1": "restart", "n3": "join"}, "", "n3 would be started. n1 would be restarted."),
        ({"n2": "restart"}, "", "n2 would be restarted."),
    ],
)
def test_a_dry_run_says_what_it_would_do_and_finds_no_fault(actions, removed, sentences):
    variables = {"ansible_check_mode": True, "aether_remove": removed}
    run = run_with(actions)
    assert closing_table(run, variables, is_paused=False) == [f"This was a dry run. {sentences}"]
    assert closing_notes(run, {**variables, "groups": {"aether_nodes": HOSTS}}) == []


@pytest.mark.parametrize("actions", [{"n4": "stop"}, {}], ids=["first run", "second run"])
def test_a_removal_ends_with_the_hosts_to_take_out(actions):
    run = run_with(actions, everyone=HOSTS)
    variables = {"aether_remove": "n4,n5", "groups": {"aether_nodes": HOSTS}}
    assert closing_notes(run, variables) == [
        "Now take n4, host5 out of aether_nodes in the inventory."
    ]


def test_hosts_that_the_inventory_lacks_need_not_be_taken_out():
    variables = {"aether_remove": "n8,n9", "groups": {"aether_nodes": MEMBERS}}
    assert not [
        line for line in closing_notes(run_with({"n1": "restart"}), variables) if "Now" in line
    ]


@pytest.mark.parametrize("node", ["n9", "n2"], ids=["new id", "same id"])
def test_a_dead_host_calls_for_a_new_secret(node):
    (note,) = closing_notes(run_with({"n1": "restart"}), {"aether_confirm_dead": node})
    assert node in note and "change the secret" in note
