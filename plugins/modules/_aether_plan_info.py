#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_plan_info
short_description: Private - plan a change of members in a safe order
description:
  - Finds an order of restarts, joins and stops in which every running member keeps its quorum, a network failure cannot split the cluster
    for good, and new nodes get in sync at their first start. If there is none, it plans a size in between, or refuses.
  - While the number of members changes, no order can rule out a short split. If the network fails then, both sides may commit different writes
    until the nodes notice the failure, which takes 18 seconds or more.
  - Changes nothing. Role C(aether_plan) shows the plan, and role C(aether_roll) carries out a host's step.
  - A refusal that often passes, such as a missing leader, is waited for up to 30 seconds.
  - On Aether 1.0.0-rc4, members join and leave by two while the cluster runs, and restart under fresh ids. V(upgrade) and V(full_restart)
    bootstrap the cluster, with 3, 5, 7 or 9 members, and so does V(start) after a halt. V(adopt) and O(keep_lists) are refused.
options:
  change:
    description:
      - V(start) - start members that are down, or form a cluster when no node runs.
      - V(add) - new nodes of the inventory join, and every other member restarts with the new peer list.
      - V(remove) - the nodes in O(remove) leave.
      - V(replace) - a new host takes the place of O(replace).
      - V(restart) - every member restarts, with --limit only those.
      - V(upgrade) - members that run another version than the inventory names restart.
      - V(full_restart) - every node stops, and those that stay bootstrap the cluster.
      - V(adopt) - members that were installed by hand restart, as M(pragmatica.aether._aether_adopt_check) has found them.
    type: str
    choices: [start, add, remove, replace, restart, upgrade, full_restart, adopt]
    required: true
  differing:
    description: Ids of members whose settings differ. V(restart) then restarts only these, and V(upgrade) these, too.
    type: list
    elements: str
    default: []
  order:
    description: Ids in the order in which members restart, where every order is safe. By default the leader is the last.
    type: list
    elements: str
    default: []
  new_node_first:
    description:
      - For O(change=add), let a new node start before any member restarts, if a slice runs on every member and members are drained.
        No instance count has to be lowered then.
      - That node has two steps, and the plan gets a fallback. Only the playbook C(add_node) can follow such a plan.
    type: bool
    default: false
  remove:
    description: Ids of the members that leave.
    type: list
    elements: str
    default: []
  remove_dead:
    description: Allow to remove members whose hosts are unreachable.
    type: bool
    default: false
  keep_lists:
    description: Keep the peer lists of the remaining members.
    type: bool
    default: false
  purge:
    description: The files of members that leave are removed from their hosts.
    type: bool
    default: false
  replace:
    description: Id of the member whose host is gone.
    type: str
    default: ""
  confirmed_dead:
    description: Ids of nodes that are in the members' peer lists, but not in the inventory, and never come back.
    type: list
    elements: str
    default: []
  to_fence:
    description: For O(change=replace), accept that the member to replace still runs, because the playbook stops it before the first step.
    type: bool
    default: false
  since:
    description: For O(change=restart), do not restart members that were started after this time, in UTC, such as V(2026-01-31T12:00:00Z).
    type: str
    default: ""
  trial_seconds:
    description:
      - The step of the first member that restarts gets so many seconds as C(trial), if others follow. See M(pragmatica.aether.aether_node).
      - In a resumed upgrade there is no other trial.
      - A rollback, which is an upgrade to a build that the hosts have got earlier, has no trial.
    type: float
    default: 0.0
  phase:
    description: For O(change=full_restart), the phase of an interrupted one, as M(pragmatica.aether._aether_state_info) returns it.
    type: str
    default: ""
  command:
    description: The beginning of the commands that messages advise. It comes from the inventory.
    type: str
    default: ansible-playbook
  state_dir:
    description:
      - A directory with saved states on the controller. Other changes are refused if the first version of this collection has left the state of an
        interrupted full restart there, and the cluster does not have it. Later versions leave it on the hosts, too.
    type: path
    default: ""
  recover:
    description: For O(change=full_restart), refuse it if the cluster has its majority.
    type: bool
    default: false
  allow_even:
    description: Allow peer lists with an even number of nodes.
    type: bool
    default: false
  allow_small:
    description: Allow fewer than three members.
    type: bool
    default: false
  allow_large:
    description: Allow more than 15 members.
    type: bool
    default: false
  slice_instances:
    description: The value of C(aether_slice_instances).
    type: raw
  allow_data_loss:
    description: The value of C(aether_allow_data_loss).
    type: bool
    default: false
  allow_overload:
    description: Allow members to stop although each of the others would then use more than 90 % of its processors, or a slice would have fewer instances.
    type: bool
    default: false
  profile:
    description: The row of the runbook's sizing table that the hosts must keep.
    type: str
    choices: [development, small, medium, large]
  key_role:
    description: The role that the O(api_key) must have for the writes of later tasks. V(VIEWER) does not check the key.
    type: str
    choices: [VIEWER, OPERATOR, ADMIN]
    default: VIEWER
  on_refusal:
    description: With V(report) the task does not fail. The reasons are in C(plan.refusals).
    type: str
    choices: [fail, report]
    default: fail
extends_documentation_fragment:
  - pragmatica.aether.connection
  - pragmatica.aether.open_routes
  - pragmatica.aether.hosts
  - pragmatica.aether.results
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"

from ..module_utils.run_operation import run_module
from ..module_utils.operations.members.plan import plan_info

if __name__ == "__main__":
    run_module(plan_info)
