#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_plan_info
short_description: Private - plan a change of members in a safe order
description:
  - Members join and leave by two while the cluster runs, and restart one at a time under fresh ids.
  - V(upgrade) and V(full_restart) bootstrap the cluster, with 3, 5, 7 or 9 members, and so does V(start) after a halt.
  - Changes nothing. Role C(aether_plan) shows the plan, and role C(aether_roll) carries out a host's step.
  - A refusal that often passes, such as a missing leader, is waited for up to 30 seconds.
options:
  change:
    description:
      - V(start) - start members that are down, or form a cluster when no node runs.
      - V(add) - new nodes of the inventory join.
      - V(remove) - the nodes in O(remove) leave.
      - V(replace) - a new host takes the place of O(replace).
      - V(restart) - every member restarts, with --limit only those.
      - V(upgrade) - the cluster forms anew with the version that the inventory names.
      - V(full_restart) - every node stops, and those that stay bootstrap the cluster.
    type: str
    choices: [start, add, remove, replace, restart, upgrade, full_restart]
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
  remove:
    description: Ids of the members that leave.
    type: list
    elements: str
    default: []
  remove_dead:
    description: Allow to remove members whose hosts are unreachable.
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
    type: float
    default: 0.0
  phase:
    description: For O(change=full_restart), the phase of an interrupted one, as M(pragmatica.aether._aether_state_info) returns it.
    type: str
    default: ""
  recover:
    description: For O(change=full_restart), refuse it if the cluster has its majority.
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
    description: The value of C(aether_allow_overload).
    type: bool
    default: false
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
  - pragmatica.aether.hosts
  - pragmatica.aether.results
  - pragmatica.aether.results.command
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"

from ..module_utils.run_operation import run_module
from ..module_utils.operations.members.plan import plan_info

if __name__ == "__main__":
    run_module(plan_info)
