#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: aether_capacity_info
short_description: Measure the load of the members, and advise whether to scale
version_added: 0.2.0
description:
  - Measures the CPU usage, heap and calls of every member for O(window) seconds, and advises
    whether to scale. The task changes nothing. The notes explain how it reaches its advice.
  - The task finds the cluster and its credentials in the inventory, so it needs no connection
    options.
notes:
  - The number of nodes that the load needs is the sum of the members' CPU usage, divided by 0.7 and
    rounded up to an odd number. It is at least 3, and at most 9.
  - A slice counts as slow if its latency rises by more than 20 % within the window, or to more than
    twice its earlier mean. In both cases, the rise must exceed 20 ms. A slice is also slow if a
    call takes more than 500 ms while each instance handles more than two calls at a time.
  - The task advises more instances for a slice that is slow, or that takes the most time on a
    member with more than 70 % CPU usage. This needs members that do not run the slice yet. It
    advises at most twice the present count.
  - Otherwise, it advises more nodes if the load needs more than there are, if a slice is slow, or
    if a slice wants more instances than there are nodes.
  - It advises to size up if the cluster already has 9 nodes, if the hosts are smaller than
    O(profile), or if the heaps are more than 80 % full on average. It gives the same advice if some
    members are busy while others are idle, and no slice is known to need more instances.
  - It advises fewer nodes if the average CPU usage is below 30 %, every member was measured, and
    none is above 70 %. The next smaller odd number of nodes must also stay below 70 %, and at or
    below 90 % if it loses a member.
  - A member that gives no result in half of the samples or more counts as not measured. It never
    counts as idle.
options:
  window:
    description: >-
      How many seconds to measure, from 0.1 to 3600. The task takes eight samples in that time.
    type: float
    default: 30.0
  profile:
    description: >-
      The smallest size that the hosts must have, from the sizing table of Aether's scaling runbook.
      By default, any size that the table has for production is enough.
    type: str
    choices: [development, small, medium, large]
  fail_on:
    description: Fail if RV(advice) has this level or a higher one. This is useful in a pipeline.
    type: str
    choices: [none, warning, critical]
    default: none
  command:
    description: >-
      RV(table) recommends commands. This is their beginning, up to the name of the playbook. By
      default, it names the inventory of the run.
    type: str
    default: ansible-playbook
    version_added: 0.10.0
  keeper_port:
    description: >-
      The port of the keepers. With their numbers, RV(table) says how long the heaps last at the
      present rate of writes. With V(0), the task does not ask them.
    type: int
    default: 0
    version_added: 0.17.0
seealso:
  - module: pragmatica.aether.aether_blueprint
    description: Give a slice more instances.
  - module: pragmatica.aether.aether_info
    description: Read the present metrics once.
  - module: pragmatica.aether.aether_threshold
    description: Set the levels at which Aether itself raises an alert.
extends_documentation_fragment:
  - pragmatica.aether.connection
  - pragmatica.aether.hosts
  - pragmatica.aether.results
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = r"""
- name: Measure the load
  pragmatica.aether.aether_capacity_info:
    window: 3
  register: capacity

- name: Show the advice
  ansible.builtin.debug:
    msg: "{{ capacity.table }}"

- name: Fail if a finding is critical
  pragmatica.aether.aether_capacity_info:
    window: 2
    fail_on: critical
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
  description: The management API of the members, which is always V(rc4).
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
  description: For branching on a failure, C(kind), which is C(bad_input), C(not_measured) or C(capacity), with C(level), C(action) and C(codes).
  returned: on failure
  type: dict
  sample: {kind: capacity, level: warning, action: scale_out, codes: [cpu_high]}
advice:
  description:
    - C(action), which is C(scale_out), C(scale_in), C(hold) or C(size_up); C(nodes), the advised number of nodes, always odd; C(now), the present number.
    - C(level), which is C(ok), C(warning) or C(critical), the worst of C(findings). Each finding has C(code), C(level), C(node) and C(sentence).
    - C(cpu), the mean; C(formula) with its numbers; C(carried), the processor usage of each node with one node less, with those measured, and with two more.
    - C(sentence), the advice in words.
    - C(instances), the advised count of each slice that needs more. If free members can take them, C(scale_out) adds no nodes.
    - C(plays), the playbooks that scale out, with their arguments and in their order.
  returned: when a member was measured
  type: dict
  sample:
    action: scale_out
    level: warning
    nodes: 5
    now: 3
    instances: {"org.example:cart:1.0.0": 5}
    plays: [add_node, "scale_slices -e aether_artifact=org.example:cart:1.0.0 -e aether_instances=5"]
    cpu: 0.78
    formula: "n = ceil(sum of cpu / 0.7) = ceil(2.34 / 0.7) = 4, rounded up to odd, at least 3, at most 9: 5"
    carried: [{nodes: 2, cpu: 1.17}, {nodes: 3, cpu: 0.78}, {nodes: 5, cpu: 0.468}]
    findings: [{code: cpu_high, level: warning, node: null, sentence: "The nodes use 78 % of their processors on average, more than 70 %."}]
    sentence: Scale out, from 3 to 5 nodes.
members:
  description:
    - For each C(node) whether it was C(measured), the number of C(samples), and the number of C(missed) ones with the reason (C(trouble)).
    - C(cpu), the node's own share of its C(cores), and C(host_cpu), that of all processes; C(heap), the lowest share in use, without new objects.
      All are from 0 to 1. C(heap_max) is in bytes.
    - C(requests), the calls per second that it has served; C(latency), their mean in milliseconds; C(latency_rise) from the first half of the window
      to the second. Null means unknown, or no calls.
    - C(machine), the processors, memory and disk of its host, where the play has inspected it.
  returned: when a member was measured
  type: list
  elements: dict
  sample: [{node: n1, measured: true, samples: 8, missed: 0, trouble: "", cpu: 0.78, heap: 0.4, heap_max: 536870912, requests: 120.0, latency: 4.2,
      latency_rise: 0.1, cores: 4.0, host_cpu: null, machine: null}]
slices:
  description:
    - For each C(artifact) its active C(instances), and C(requests), C(latency) and C(latency_rise) of all members together. The busiest is first.
    - Aether counts HTTP requests, also failed ones, and calls from other members. It does not count calls within a member.
  returned: when a member was measured
  type: list
  elements: dict
  version_added: 0.10.0
  sample: [{artifact: "org.example:cart:1.0.0", instances: 3, requests: 360.0, latency: 4.2, latency_rise: 0.1}]
table:
  description: The result as a table, line by line.
  returned: when a member was measured
  type: list
  elements: str
"""

from ..module_utils.run_operation import run_module
from ..module_utils.operations.status import capacity_info

if __name__ == "__main__":
    run_module(capacity_info)
