#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

# The action plugin of this name runs the module's code on the controller. That code is in plugins/:
#   ARGUMENT_SPEC and run()     module_utils/operations/members/step/drain.py
#   one member at a time        action/aether_drain.py
#   the connection options      module_utils/api/connection.py

from __future__ import annotations

DOCUMENTATION = r"""
module: aether_drain
short_description: Drain a node, or put it back on duty
version_added: 0.1.0
description:
  - Takes one member out of service, so that you can do maintenance on it. The member leaves the
    load balancer and finishes its requests. B(Then its process ends), and its slices start on
    other members.
  - Afterwards, O(state=active) starts a new process, and waits until that is a member.
  - The task refuses a drain if the cluster would lose its majority, or while a copy of an entity, a
    stream or a durable topic is missing.
  - The task finds the cluster and its credentials in the inventory, so it needs no connection
    options.
notes:
  - The task also changes the member's service. So it needs the member's host in the inventory and
    root there, and must run on the controller, without C(async).
  - The hosts of a play take turns, so that no two drains overlap.
options:
  name:
    description: The name of the member, usually that of its host. Required unless O(state=settled).
    type: str
  state:
    description:
      - V(drained) drains the member, which ends its process.
      - V(active) starts the member again, unless it is on duty.
      - V(settled) does nothing, because an interrupted drain leaves nothing to undo.
    type: str
    choices: [drained, active, settled]
    default: drained
  make_room:
    description: Has no effect, because a drain needs no free member.
    type: bool
    default: false
  allow:
    description:
      - Drain in spite of these refusals. A refused task lists their codes in
        RV(ignore:failure.refusals).
      - V(only_instance) means that the member runs the only active instance of a slice.
      - V(unhealthy) means that another member is not healthy.
      - The other choices have no effect.
    type: list
    elements: str
    choices: [majority, only_instance, deployment, unhealthy, unsettled, no_room, lost_routes]
    default: []
  hold:
    description:
      - V(true) keeps the node stopped until O(state=active), even over a reboot.
      - Use V(false) if your next task restarts the service. Otherwise the node starts again by
        itself after 200 s. The leader keeps running until you restart it.
    type: bool
    default: true
  timeout:
    description: Has no effect. Each wait has its own limit.
    type: float
seealso:
  - module: pragmatica.aether.aether_node
    description: Drain and restart a member in one task.
  - module: pragmatica.aether.aether_blueprint
    description: Give a slice a second instance before a drain.
  - module: pragmatica.aether.aether_info
    description: See which slices run on which members.
extends_documentation_fragment:
  - pragmatica.aether.connection
  - pragmatica.aether.results
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = r"""
- name: Drain n3 for maintenance
  pragmatica.aether.aether_drain:
    name: n3

- name: Put n3 back on duty
  pragmatica.aether.aether_drain:
    name: n3
    state: active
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
  description:
    - For branching on a failure, C(kind) and what belongs to it, such as C(refusals) with C(code),
      C(sentence) and C(option).
    - C(kind) is C(refused), C(bad_input), C(busy), C(not_changed), C(not_present),
      C(still_present), or the code of a copy that is missing or damaged.
  returned: on failure
  type: dict
  sample:
    kind: refused
    node: n3
    refusals:
      - code: only_instance
        option: "allow: [only_instance]"
        sentence: n3 runs the only active instance of org.example:cart:1.0.0.
drain:
  description:
    - C(node), and its C(state) if it runs.
    - C(left), C(made_room) and C(restore) are always empty, and C(started_again) is 0.
  returned: on success
  type: dict
  sample: {node: n3, state: ON_DUTY, left: [], made_room: {}, restore: {}, started_again: 0}
abandoned:
  description: Always empty.
  returned: on success
  type: list
  elements: str
"""

from ..module_utils.operations.members.step import drain
from ..module_utils.run_operation import run_module


def main() -> None:
    run_module(drain)


if __name__ == "__main__":
    main()
