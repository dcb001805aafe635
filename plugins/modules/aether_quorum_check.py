#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

# The action plugin of this name runs the module's code on the controller. That code is in plugins/:
#   ARGUMENT_SPEC and run()     module_utils/operations/members/quorum_check.py
#   which members count         module_utils/cluster/look.py
#   the connection options      module_utils/api/connection.py

from __future__ import annotations

DOCUMENTATION = r"""
module: aether_quorum_check
short_description: Fail unless the cluster has a majority, or is complete
version_added: 0.1.0
description:
  - Checks that the cluster is safe to change. Without options, the task fails unless more than half
    of the members are healthy.
  - Before you stop a member, name it in O(without) to check that the cluster survives that. After
    you have started it again, wait for all members with O(require=complete) and O(timeout).
  - The task asks every member, and does not rely on Aether's own health flag. A member is healthy
    if it is ready, is connected to the majority of its own peer list, has the cluster's state, and
    follows the leader. RV(quorum) has a code and a sentence for each problem.
  - The task changes nothing.
  - The task finds the cluster and its credentials in the inventory, so it needs no connection
    options.
notes:
  - The cluster has a fixed list of seats for its members. The majority is counted over all seats,
    including those of dead members, and a process without a seat does not count.
  - O(require=complete) and O(without) also demand that each partition of entities, streams and
    durable topics has all its copies. O(without) may name a member whose own copy is bad, if the
    other copies are good. RV(ignore:failure.restart) names members with a damaged copy.
options:
  require:
    description:
      - V(majority) requires that more than half of the members are healthy, and that they agree on
        one leader. O(baseline) says which members count.
      - V(complete) requires that every member is healthy, and that all have the same peer list, see
        the same members, and show the same state.
    type: str
    choices: [majority, complete]
    default: majority
  without:
    description: >-
      Also require that the cluster would survive the loss of these members. Check this directly
      before you stop them.
    type: list
    elements: str
    default: []
  baseline:
    description:
      - The members that were in sync when your operation began. More than half of them must be
        healthy.
      - By default, more than half of the nodes in the shortest peer list must be healthy.
    type: list
    elements: str
    default: []
  timeout:
    description: Seconds to wait until the requirement is met. With V(0), the task checks once.
    type: float
    default: 0.0
  stable_for:
    description: Seconds for which the requirement must be met without interruption, in addition to O(timeout).
    type: float
    default: 0.0
  settle_timeout:
    description:
      - When the requirement is met, wait up to this many seconds until every slice has all its
        instances. The task does not fail if an instance is still missing.
    type: float
    default: 0.0
    version_added: 0.4.0
seealso:
  - module: pragmatica.aether.aether_info
    description: Read the status of a cluster without failing when it is unhealthy.
  - module: pragmatica.aether.aether_node
    description: Restart or stop a member. That module makes this check itself.
extends_documentation_fragment:
  - pragmatica.aether.connection
  - pragmatica.aether.results
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = r"""
- name: Check that the cluster has a majority
  pragmatica.aether.aether_quorum_check:

- name: Check that the cluster survives losing n2
  pragmatica.aether.aether_quorum_check:
    without: [n2]

- name: Wait until every member is healthy
  pragmatica.aether.aether_quorum_check:
    require: complete
    timeout: 60
    stable_for: 3

- name: Wait for the slices after a node was added or removed
  pragmatica.aether.aether_quorum_check:
    require: complete
    settle_timeout: 60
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
  description: The API of the members, V(rc4).
  returned: when a member was asked
  type: str
lists:
  description: For each member that answers, the ids in its peer list.
  returned: when the requirement is met
  type: dict
  sample: {n1: [n1, n2, n3]}
restart:
  description: Always empty. Members that only a restart helps make the task fail, and are in RV(failure).
  returned: when the requirement is met
  type: list
  elements: str
  version_added: 0.4.0
settled:
  description: With O(settle_timeout), whether every slice had all its instances at the end. Else false.
  returned: when the requirement is met
  type: bool
  version_added: 0.6.0
cluster:
  description: RV(ignore:cluster.leader), RV(ignore:cluster.ids), and RV(ignore:cluster.members) with what each member says of itself
    and which members see it.
  returned: when the members were asked
  type: dict
  sample:
    leader: n1
    ids: [n1, n2, n3]
    members:
      - id: n1
        answers: true
        ready: true
        healthy: true
        state: ON_DUTY
        in_views_of: [n2, n3]
quorum:
  description:
    - C(needed), the healthy members that make a majority; C(have), how many there are; C(can_lose), how many the cluster can lose, whichever they are;
      C(survives_without), for each member.
    - C(agreed), whether all healthy members name one leader and see each other; C(state_evidence), C(compared) or C(none).
    - C(reasons), every finding with C(code), C(node), C(sentence), and in C(blocks) the requirements that it breaks.
  returned: when the members were asked
  type: dict
  sample:
    needed: 2
    have: 3
    can_lose: 1
    agreed: true
    state_evidence: compared
    survives_without: {n1: true, n2: true, n3: true}
    reasons: []
actions:
  description: The writes that were sent, or in check mode would be, each with C(method), C(path), C(node), C(why) and C(sent).
  returned: when the members were asked
  type: list
  elements: dict
  sample:
    - method: POST
      path: /api/v1/cluster/scale
      node: n1
      why: the cluster is to have 5 members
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
"""

from ..module_utils.operations.members import quorum_check
from ..module_utils.run_operation import run_module


def main() -> None:
    run_module(quorum_check)


if __name__ == "__main__":
    main()
