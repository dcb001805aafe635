#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: aether_plan_info
short_description: Part of role aether_plan - plan a change of members in a safe order
version_added: 0.1.0
description:
  - Finds an order of restarts, joins and stops in which every running member keeps its quorum, a network failure cannot split the cluster
    for good, and new nodes get in sync at their first start. If there is none, it plans a size in between, or refuses.
  - While the number of members changes, no order can rule out a short split. If the network fails then, both sides may commit different writes
    until the nodes notice the failure, which takes 18 seconds or more.
  - Changes nothing. Role C(aether_plan) shows the plan, and role C(aether_roll) carries out a host's step.
  - A refusal that often passes, such as a missing leader, is waited for up to 30 seconds.
  - On Aether 1.0.0-rc4, V(start), V(replace) and V(restart) replace one member after the other, each under a fresh id. V(add), V(remove), V(upgrade)
    and V(full_restart) bootstrap the cluster, with 3, 5, 7 or 9 members, and so does V(start) after a halt. V(adopt) and O(keep_lists) are refused.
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
      - V(adopt) - members that were installed by hand restart, as M(pragmatica.aether.aether_adopt_check) has found them.
    type: str
    choices: [start, add, remove, replace, restart, upgrade, full_restart, adopt]
    required: true
  differing:
    description: Ids of members whose settings differ. V(restart) then restarts only these, and V(upgrade) these, too.
    type: list
    elements: str
    default: []
    version_added: 0.9.0
  order:
    description: Ids in the order in which members restart, where every order is safe. By default the leader is the last.
    type: list
    elements: str
    default: []
    version_added: 0.9.0
  new_node_first:
    description:
      - For O(change=add), let a new node start before any member restarts, if a slice runs on every member and members are drained.
        No instance count has to be lowered then.
      - That node has two steps, and the plan gets a fallback. Only the playbook C(add_node) can follow such a plan.
    type: bool
    default: false
    version_added: 0.11.0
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
    version_added: 0.3.2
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
    version_added: 0.3.0
  phase:
    description: For O(change=full_restart), the phase of an interrupted one, as M(pragmatica.aether.aether_state_info) returns it.
    type: str
    default: ""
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
    version_added: 0.4.0
  slice_instances:
    description:
      - A number of instances, a share of the members such as V(80%), or a dictionary of these by
        GROUP:ARTIFACT. The playbooks pass C(aether_slice_instances).
      - The plan names the counts that change, and refuses those that Aether cannot run.
    type: raw
    version_added: 0.10.0
  allow_overload:
    description: Allow members to stop although each of the others would then use more than 90 % of its processors, or a slice would have fewer instances.
    type: bool
    default: false
  repeated_replacements:
    description: Allow a rolling restart of several members of Aether 1.0.0-rc4. Set it only if the
      playbook C(rehearse) answers C(second_replacement) with yes for your JAR.
    type: bool
    default: false
    version_added: 0.6.0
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
    description: With V(report) the task does not fail. The reasons are in RV(ignore:plan.refusals).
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

EXAMPLES = r"""
- name: Look at every host
  pragmatica.aether.aether_host_info:
  register: aether__host  # the next task looks for this name

- name: Plan a restart of every member
  pragmatica.aether.aether_plan_info:
    change: restart
  run_once: true
  register: restart

- name: Show the plan
  ansible.builtin.debug:
    msg: "{{ restart.plan.summary }}"
"""

RETURN = r"""
msg:
  description: What was found or done, or what is wrong and what to do, as a sentence.
  returned: always
  type: str
endpoints:
  description: The management endpoints that were used, each V(ID=URL).
  returned: when the members were asked
  type: list
  elements: str
  sample: [n1=http://10.0.0.1:8080]
api:
  description: The dialect that the members speak.
  returned: when a member was asked
  type: str
cluster:
  description: As M(pragmatica.aether.aether_quorum_check) returns it.
  returned: when the members were asked
  type: dict
quorum:
  description: As M(pragmatica.aether.aether_quorum_check) returns it.
  returned: when the members were asked
  type: dict
actions:
  description: The writes that were sent, or in check mode would be, each with C(method), C(path), C(node), C(why) and C(sent).
  returned: when the members were asked
  type: list
  elements: dict
  sample:
    - method: POST
      path: /api/node/activate/n2
      node: n1
      why: n2 is decommissioned, and must be on duty
      sent: true
waited:
  description: How long the task waited in C(seconds), and how often it asked (C(polls)).
  returned: when the members were asked
  type: dict
  sample: {seconds: 3.2, polls: 6}
failure:
  description: For branching on a failure, C(kind) and what belongs to it.
  returned: on failure
  type: dict
  sample: {kind: quorum, codes: [down, lost_majority]}
plan:
  description:
    - C(steps) in their order, each with C(number), C(host), C(node), C(action), C(reason), the C(peers) that the node starts with, and in C(play) the number
      of the play that does it. A step with the action C(prepare) or C(finish) changes no node. It only runs hooks, and tells load balancers.
    - C(summary), the plan as numbered sentences; C(notes); C(refusals), each with C(code), C(sentence) and the C(option) that overrides it.
    - C(remaining), those notes that still hold after the last step.
    - C(previous_release), the build that an upgrade replaces. Empty for a rollback, and for other changes.
    - C(members), the ids that are members afterwards; C(retired), nodes that are in the peer lists and never run; C(baseline), the members in sync now;
      C(leader).
    - C(left_down), the members that are down and whose hosts the play leaves out; C(stays_down), the other ones that no step starts.
    - C(skips_drains), whether no step is graceful, because no slice runs or a drain would harm the change.
    - C(ran), the wanted number of instances of each slice that runs now.
    - C(counts_first) and C(counts_last), the counts that are set before the first step and after the last one,
      for C(slice_instances) and to make room for the drains of a graceful removal.
    - C(anew), whether all nodes of a cluster of 1.0.0-rc4 stop before the first step; C(generation) of the nodes that start, V(alpha) or V(rc4). There,
      each step has the C(node_id) that its node starts with.
  returned: always
  type: dict
  sample:
    change: add
    leader: n1
    baseline: [n1, n2, n3]
    members: [n1, n2, n3, n4, n5]
    refusals: []
    steps:
      - {number: 1, play: 1, host: n1, node: n1, action: restart, peers: [n1, n2, n3, n4, n5], reason: n1 restarts with the peer list n1, n2, n3, n4, n5.}
slices:
  description: For each node the artifacts of its active slice instances.
  returned: always
  type: dict
  sample: {n1: ["org.example:cart:1.0.0"], n2: []}
capacity:
  description: C(advice), C(members), C(slices) and C(table), as M(pragmatica.aether.aether_capacity_info) returns them, from a short window.
  returned: when the plan has steps
  type: dict
"""

from ..module_utils.run_operation import run_module
from ..module_utils.operations.members import plan_info

if __name__ == "__main__":
    run_module(plan_info)
