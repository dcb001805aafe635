#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

# The action plugin of this name runs the module's code on the controller. That code is in plugins/:
#   ARGUMENT_SPEC and run()     module_utils/operations/members/step/node.py
#   starts and stops            module_utils/operations/members/step/node_change.py
#   one member at a time        action/aether_node.py
#   the connection options      module_utils/api/connection.py

from __future__ import annotations

DOCUMENTATION = r"""
module: aether_node
short_description: Restart, start or stop a node safely, or wait until it is a member
version_added: 0.1.0
description:
  - Restarts, starts or stops one node without risking the cluster's majority. To restart a member,
    run the task on its host with O(name), O(state=restarted) and C(become). The task checks that
    the cluster survives the stop, restarts the service, and waits until the member is in sync,
    which means that it has the cluster's state.
  - Without O(state), the task starts and stops nothing. It only waits until the node is a member in
    sync.
  - Only one member changes at a time, even in a play without C(serial), so you can use the task as
    a handler. If a member does not come back, no other member is stopped.
  - To add or remove members, use the playbooks C(add_node) and C(remove_node).
  - The task finds the cluster and its credentials in the inventory, so it needs no connection
    options.
notes:
  - Before a stop, the task also checks the copies of entities, streams and durable topics, and
    drains the node. A stopped node stays stopped, even over a reboot.
  - A started node gets a fresh id from its launcher, and the task waits for its seat, the slices and
    the copies. If a copy is damaged, the task restarts the member that has it.
  - If a member does not return with a new configuration, the task restores the previous one. If a
    new node gets no seat, the task stops it again.
options:
  name:
    description: >-
      The name of the member, which is usually C(inventory_hostname). Give V(n3), and not the id of
      its process, such as V(n3-7).
    type: str
    required: true
  state:
    description:
      - V(restarted), V(started) and V(stopped) change the node on the task's host. They need
        C(become), and cannot be used with C(async) or C(delegate_to).
      - V(present) waits until the node is a member in sync.
      - V(absent) waits until no member sees the node any more. At least one member must answer.
      - V(connected) is for a cluster that is forming. It waits until the node is connected to as
        many members as O(earlier) names.
    type: str
    choices: [present, absent, connected, started, restarted, stopped]
    default: present
  timeout:
    description:
      - Seconds to wait after each start, or until O(state) is reached. The time that the task
        spends waiting for other members counts neither here nor for the task keyword C(timeout).
      - The default is 60 for a member to get in sync, 30 for V(absent), and 20 for V(connected).
        A started node has at least 150 seconds to become a member.
    type: float
  earlier:
    description: For O(state=connected), the members that were started before.
    aliases: [peers]
    type: list
    elements: str
    default: []
  service:
    description: B(Set by the collection's roles.) The name of the node's service, and the files
      that a start or a stop writes.
    type: dict
    default: {}
  step:
    description: B(Set by the collection's roles.) The node's step of a plan.
      Without one the node keeps its peer list.
    type: dict
    default: {}
  trial_seconds:
    description:
      - After a restart, watch the member as a canary for this many seconds, and compare it with the
        other members.
      - The task rolls the member back if it is out of sync, if a slice does not run on it, if it
        answers worse than the others, or if its heap is fuller.
    type: float
    default: 0.0
    version_added: 0.3.0
  check_path:
    description:
      - A path of your application, such as V(/shop/health). The task requests it on the other
        members during the change, and counts the failures in RV(probes).
      - With O(trial_seconds), the restarted member must also answer it without an error.
    type: str
    version_added: 0.3.0
  check_headers:
    description: Headers for the requests to O(check_path), such as C(Authorization).
    type: dict
    version_added: 0.5.0
attributes:
  diff_mode:
    support: full
    description: Shows what changes in the files of the node. Files with secrets are left out.
seealso:
  - module: pragmatica.aether.aether_drain
    description: Take a member out of service for maintenance.
  - module: pragmatica.aether.aether_quorum_check
    description: Check that the cluster would survive the loss of a member, without stopping it.
  - module: pragmatica.aether.aether_info
    description: Read the status of all members.
extends_documentation_fragment:
  - pragmatica.aether.connection
  - pragmatica.aether.results
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = r"""
# These three run on the node's own host. Several members take turns.
- name: Restart n2 if the cluster survives that, and wait until it is in sync
  pragmatica.aether.aether_node:
    name: n2
    state: restarted
  become: true
  when: inventory_hostname == 'n2'

- name: Drain and stop n3
  pragmatica.aether.aether_node:
    name: n3
    state: stopped
  become: true
  when: inventory_hostname == 'n3'

- name: Start n3 again, and wait until it is in sync
  pragmatica.aether.aether_node:
    name: n3
    state: started
  become: true
  when: inventory_hostname == 'n3'

- name: Wait until n4 is a member in sync
  pragmatica.aether.aether_node:
    name: n4

- name: Wait until n4 is gone from every view
  pragmatica.aether.aether_node:
    name: n4
    state: absent
"""

RETURN = r"""
msg:
  description: What was found or done, or what is wrong and what to do, as a sentence.
  returned: always
  type: str
endpoints:
  description: As M(pragmatica.aether.aether_quorum_check) returns it.
  returned: when the members were asked
  type: list
  elements: str
api:
  description: The API of the members, V(rc4).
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
  description: As M(pragmatica.aether.aether_quorum_check) returns it.
  returned: when the members were asked
  type: list
  elements: dict
waited:
  description: As M(pragmatica.aether.aether_quorum_check) returns it.
  returned: when the members were asked
  type: dict
failure:
  description: For branching on a failure, C(kind) and what belongs to it.
  returned: on failure
  type: dict
  sample: {kind: quorum, codes: [down, lost_majority]}
node:
  description: C(id); C(state), its lifecycle state; C(healthy) and C(in_sync).
  returned: always
  type: dict
  sample: {id: n4, state: ON_DUTY, healthy: true, in_sync: true}
restart_reason:
  description: Why the wait has failed, one of C(out_of_sync), C(alone), C(unconnected) and C(not_ready); else empty.
  returned: when the node was waited for
  type: str
missing_in:
  description: Members in sync that do not see the node connected and on duty.
  returned: when the node was waited for
  type: list
  elements: str
held_by:
  description: Other members in whose view the node still is.
  returned: when the node was waited for
  type: list
  elements: str
only_host_of:
  description: Slices whose only active instance runs on the node, if it needs a restart.
  returned: when the node was waited for
  type: list
  elements: str
needs_restart:
  description: Whether RV(restart_reason) has a reason.
  returned: when the node was waited for
  type: bool
starts:
  description: How many times the node was started.
  returned: when it was started
  type: int
changed_files:
  description: Files that were written, C(current) for another Aether version.
  returned: when it was started, restarted or stopped
  type: list
  elements: str
seconds:
  description: How long it took, all starts included.
  returned: when it was started, restarted or stopped
  type: float
probes:
  description: How many C(requests) to O(check_path) the other members got meanwhile, and how many C(failed).
  returned: with O(check_path), when it was started, restarted or stopped
  type: dict
  version_added: 0.6.0
history:
  description:
    - What the task saw meanwhile, with times in seconds since 1970. C(cluster) has an entry for each difference, with C(can_lose), how many members the
      cluster could lose, C(majority), C(healthy) and C(leader).
    - C(waits) has what was waited for, and how many seconds.
  returned: when it was started, restarted or stopped
  type: dict
  version_added: 0.2.0
  sample:
    cluster: [{at: 1767225600.5, can_lose: 1, majority: true, healthy: [n1, n2, n3], leader: n1}]
    waits: [{at: 1767225602.1, seconds: 3.2, for: "n3: does not answer yet"}]
"""

from ..module_utils.operations.members.step import node
from ..module_utils.run_operation import run_module


def main() -> None:
    run_module(node)


if __name__ == "__main__":
    main()
