#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

# The action plugin of this name runs the module's code on the controller. That code is in plugins/:
#   ARGUMENT_SPEC and run()     module_utils/operations/members/step/drain.py
#   the drain and its rollback  module_utils/generations/alpha/drains/drain.py
#   the same on 1.0.0-rc4       module_utils/operations/members/step/draining.py
#   one member at a time        action/aether_drain.py
#   the connection options      module_utils/api/connection.py

from __future__ import annotations

DOCUMENTATION = r"""
module: aether_drain
short_description: Drain a node, or put it back on duty
version_added: 0.1.0
description:
  - Moves all slice instances from one member to the others, so that you can do maintenance on it.
    Give the member in O(name). The task waits until the member runs no instance. Afterwards,
    O(state=active) puts the member back on duty, so that it takes instances again.
  - A member runs at most one instance of a slice. If a slice runs on every member, its instance has
    nowhere to go, and you need O(make_room=true).
  - The task refuses an unsafe drain. It then lists all reasons, each with the option that overrides
    it. If a drain cannot be finished, the task undoes it, and fails with the reason for each slice.
  - The drained node keeps running. B(On Aether 1.0.0-rc4, however, a drain ends the node's
    process.) There, O(state=active) starts a new one.
  - The task finds the cluster and its credentials in the inventory, so it needs no connection
    options.
notes:
  - The hosts of a play take turns, and that wait uses up no timeout. With C(poll=0) on several
    hosts or in a loop, the task returns only when its job has ended, so that no two drains overlap.
    C(ansible.builtin.async_status) reads the job's result as usual.
  - A node is drained when it is decommissioned and has no slice instance in any member's view.
  - With O(api=runbook), nothing shows whether a node without slices is drained. It gets the request
    each time, and the task reports no change.
  - Any restart puts a drained member back on duty. The playbook or the member's keeper then
    restores the counts that O(make_room=true) has lowered.
  - A drain that is cancelled by something else, such as a restart of the node, is started again
    once.
  - Before the first write, the task notes how to undo the drain, on the members' hosts and in
    O(intent_path). The next run finishes or undoes an interrupted drain, also on another
    controller, and reports that in RV(abandoned). For the hosts it needs the inventory, ssh and
    root, and must run on the controller.
  - On Aether 1.0.0-rc4, the task also changes the member's service. So it needs the member's host
    in the inventory and root there, and must run on the controller, without C(async).
  - On that version, the task is refused while a copy of an entity, a stream or a durable topic is
    missing. The slices start elsewhere only after the node has ended. O(make_room), O(timeout) and
    V(settled) have no effect, and O(allow) overrides only V(only_instance) and V(unhealthy).
options:
  name:
    description: The id of the node, usually its host's name. Required unless O(state=settled).
    type: str
  state:
    description:
      - V(drained) moves every slice instance to another node.
      - V(active) puts the node back on duty, even during a drain. It also restores the instance
        counts that O(make_room) has lowered.
      - V(settled) only cleans up. It finishes or undoes the interrupted drains of all nodes. Nodes
        that were drained with O(hold=true) stay drained. If the cluster has no majority or no
        leader, it does nothing, and does not fail.
    type: str
    choices: [drained, active, settled]
    default: drained
  make_room:
    description:
      - If a slice has an instance on every node on duty, lower its count by one while the node is
        drained. The count never goes below the slice's minimum.
      - If a drain gets stuck because no other node can take an instance, the task cancels it and
        starts it again, once.
      - O(state=active) restores the count. The task also restores it if the drain fails.
    type: bool
    default: false
  allow:
    description:
      - Drain in spite of these refusals. A refused task lists their codes in
        RV(ignore:failure.refusals).
      - V(majority) means that the other members would have no majority.
      - V(only_instance) means that the node runs the only active instance of a slice, or that
        making room needs a second instance of a slice that has one, to keep its routes.
      - V(deployment) means that a deployment is in progress.
      - V(unhealthy) means that not every member is healthy.
      - V(unsettled) means that a slice on the node does not have its wanted number of active
        instances.
      - V(no_room) means that no other node can take an instance. You can override this only with
        O(api=runbook), because with the other APIs such a drain never ends.
      - V(lost_routes) means that making room could make the routes of a slice unreachable for some
        seconds, or on the drained node until it is back on duty. A slice with one instance may then
        run twice. This is only a warning while slices have extra instances that a playbook has left
        behind.
    type: list
    elements: str
    choices: [majority, only_instance, deployment, unhealthy, unsettled, no_room, lost_routes]
    default: []
  hold:
    description:
      - Whether the node is meant to stay drained until you put it back on duty.
      - Use V(false) if the drain is only one step of a play that puts the node back on duty later.
        If that play is interrupted, the next drain then puts the node back on duty.
      - On 1.0.0-rc4, V(true) keeps the node stopped, even over a reboot. With V(false), it starts
        again by itself after 200 s, and the leader keeps running until you restart it.
    type: bool
    default: true
  timeout:
    description:
      - Seconds to wait at each stage. The default is 30. With O(state=drained), it is 5 more for
        each slice on the node.
    type: float
  intent_path:
    description:
      - The directory in which the task records how to undo each drain, on the machine where the
        task runs. The task creates it if it is missing. Only its owner can read it.
      - The default is C(pragmatica.aether) in E(XDG_STATE_HOME), or else in C(~/.local/state).
    type: path
  intents:
    description:
      - Copies of the result RV(intent) that you have stored yourself, for a controller that loses
        its files. If O(intent_path) has a record for the same node, the task uses that one.
      - When RV(intent) is null, nothing is left to undo for the node, and you can delete your copy.
    type: list
    elements: dict
    default: []
attributes:
  diff_mode:
    support: full
    description: Shows the node's state, its slices, and the wanted number of instances of each.
seealso:
  - module: pragmatica.aether.aether_node
    description: Restart or stop the member after the drain.
  - module: pragmatica.aether.aether_blueprint
    description: Scale a slice, so that a drain has room.
  - module: pragmatica.aether.aether_info
    description: See which slices run on which members.
extends_documentation_fragment:
  - pragmatica.aether.connection
  - pragmatica.aether.results
  - pragmatica.aether.runbook
  - pragmatica.aether.repeated_writes
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = r"""
- name: Drain n3 for maintenance
  pragmatica.aether.aether_drain:
    name: n3
    make_room: true

- name: Check that the cluster survives losing n3, before aether_node stops it
  pragmatica.aether.aether_quorum_check:
    without: [n3]

- name: Put n3 back on duty
  pragmatica.aether.aether_drain:
    name: n3
    state: active

- name: Finish or undo interrupted drains
  pragmatica.aether.aether_drain:
    state: settled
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
  description: As M(pragmatica.aether.aether_quorum_check) returns it.
  returned: when the members were asked
  type: list
  elements: dict
waited:
  description: As M(pragmatica.aether.aether_quorum_check) returns it.
  returned: when the members were asked
  type: dict
failure:
  description:
    - For branching on a failure, C(kind) and what belongs to it; C(refusals) with C(code),
      C(sentence) and C(option); C(undone), whether the drain was undone.
    - C(kind) is C(refused), C(not_drained), C(called_off), C(not_active), C(not_settled),
      C(write_failed), C(cannot), C(intent), C(busy), C(bad_input), C(routes_at_risk) or
      C(lost_routes).
  returned: on failure
  type: dict
  sample: {kind: refused, node: n3, refusals: [{code: no_room, option: "make_room: true", sentence:
    No other node on duty is free to take it.}]}
drain:
  description:
    - C(node) and its lifecycle C(state); C(left), the slices that are still on the node, each with
      the reason in C(hold) and C(sentence).
    - C(made_room), the numbers of instances that this task has lowered; C(restore), those to
      restore later; C(started_again), how often the drain was started again.
  returned: when the members were asked
  type: dict
  sample:
    node: n3
    state: DECOMMISSIONED
    left: []
    made_room: {"org.example:cart:1.0.0": {from: 3, to: 2}}
    restore: {"org.example:cart:1.0.0": {from: 3, to: 2}}
    started_again: 0
abandoned:
  description: Interrupted drains, and what the task did about them, as sentences.
  returned: when the members were asked
  type: list
  elements: str
  sample: ["The drain of n2 was interrupted (since 2026-01-31T12:00:00Z). n2 is back on duty."]
intent:
  description: How to undo the drain after an interruption, as written to O(intent_path). Null if
    nothing is left to undo.
  returned: when the members were asked
  type: dict
  sample:
    node: n3
    phase: drained
    hold: true
    since: "2026-01-31T12:00:00Z"
    owner: operator@controller
    endpoints: ["http://10.0.0.1:8080", "http://10.0.0.2:8080", "http://10.0.0.3:8080"]
    restore: {"org.example:cart:1.0.0": {from: 3, to: 2}}
"""

from ..module_utils.operations.members.step import drain
from ..module_utils.run_operation import run_module


def main() -> None:
    run_module(drain)


if __name__ == "__main__":
    main()
