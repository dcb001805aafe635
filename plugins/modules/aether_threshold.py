#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: aether_threshold
short_description: Set, change or remove an alert threshold of the cluster
version_added: 0.2.0
description:
  - Sets the levels of a metric at which Aether itself raises an alert, and waits until every member
    in sync shows them. If the cluster already has these levels, the task changes nothing.
  - The task refuses a warning level above the critical level, although Aether would accept it.
options:
  metric:
    description: The metric, for example V(cpu.usage).
    type: str
    required: true
  warning:
    description: >-
      The level for a warning. If you give neither level, it is V(0.7) for C(cpu.usage) and V(0.8)
      for C(heap.usage), as Aether's scaling runbook recommends.
    type: float
  critical:
    description: >-
      The level for a critical alert. If you give neither level, it is V(0.9) for C(cpu.usage) and
      V(0.85) for C(heap.usage).
    type: float
  state:
    description: V(absent) removes the threshold, even if it is one of Aether's defaults.
    type: str
    choices: [present, absent]
    default: present
  timeout:
    description: Seconds to wait until every member in sync shows the threshold.
    type: float
    default: 30.0
attributes:
  diff_mode:
    support: full
    description: Shows the levels before and after.
seealso:
  - module: pragmatica.aether.aether_info
    description: Read the thresholds and the alerts of the cluster.
  - module: pragmatica.aether.aether_capacity_info
    description: Measure the load, and get advice on scaling.
extends_documentation_fragment:
  - pragmatica.aether.connection
  - pragmatica.aether.results
  - pragmatica.aether.results.writes
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = r"""
- name: Warn at the heap usage that the runbook names
  pragmatica.aether.aether_threshold:
    metric: heap.usage

- name: Warn earlier about busy processors
  pragmatica.aether.aether_threshold:
    metric: cpu.usage
    warning: 0.6
    critical: 0.8

- name: Remove a threshold
  pragmatica.aether.aether_threshold:
    metric: queue.length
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
  description: The API of the members, always V(rc4).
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
  description: For branching on a failure, C(kind), which is C(bad_input), C(refused), C(write_failed), C(not_shown) or C(no_member_answers),
    and what belongs to it.
  returned: on failure
  type: dict
  sample: {kind: bad_input, findings: ["cpu.usage: the warning level 0.9 is above the critical level 0.7, so a warning would come too late."]}
threshold:
  description: C(metric) with its C(warning) and C(critical) level as they are now, or in check mode would be; null where there is no threshold.
  returned: when the members were asked
  type: dict
  sample: {metric: heap.usage, warning: 0.8, critical: 0.85}
"""

from ..module_utils.run_operation import run_module
from ..module_utils.operations.state import threshold

if __name__ == "__main__":
    run_module(threshold)
