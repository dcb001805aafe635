#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: aether_state_info
short_description: Part of role aether_plan - compare the members' states, and a saved one
version_added: 0.2.0
description:
  - Asks every member, also without a majority. If members disagree, the largest group that agrees counts. Members that show no state do not count.
  - Changes nothing, neither in the cluster nor on disk. M(pragmatica.aether.aether_state) saves and restores the state.
  - Does not work with O(api=runbook), which shows no blueprints.
options:
  path:
    description: A directory with a saved state, where the task runs, to compare with.
    type: path
  directory:
    description: A directory with directories of saved states, to list.
    type: path
  temporary:
    description: For a full restart, return a RV(path) that lasts as long as the playbook, instead of one in O(directory).
    type: bool
    default: false
    version_added: 0.4.0
  cluster:
    description: The name that the cluster's states are saved under.
    type: str
    default: aether
  source:
    description: The member whose state counts, even if others show another one.
    type: str
    default: ""
  refuse_newer:
    description: Fail if the cluster has newer state than the saved one in O(path).
    type: bool
    default: false
  refuse_unfit:
    description: Fail if the inventory's Aether version would not take the cluster's state,
      such as a slice with fewer than 3 instances on 1.0.0-rc4.
    type: bool
    default: false
    version_added: 0.5.0
extends_documentation_fragment:
  - pragmatica.aether.connection
  - pragmatica.aether.hosts
  - pragmatica.aether.results
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = r"""
- name: Compare the state of the members
  pragmatica.aether.aether_state_info:
  register: aether

- name: Show the state
  ansible.builtin.debug:
    msg: "{{ aether.table }}"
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
  description: Always empty, for nothing is written.
  returned: when the members were asked
  type: list
  elements: dict
  sample: []
waited:
  description: How long the task waited in C(seconds), and how often it asked (C(polls)).
  returned: when the members were asked
  type: dict
  sample: {seconds: 3.2, polls: 6}
failure:
  description: For branching on a failure, C(kind), which is C(cannot), C(bad_input), C(incomplete) or C(newer_state), and what belongs to it.
  returned: on failure
  type: dict
  sample: {kind: incomplete, path: /srv/states/aether-20261129T024500Z}
state:
  description:
    - What counts. C(blueprints), each C(id) with C(slices) of C(artifact), C(instances), C(minimum); C(counts), artifact to the instances that are wanted now,
      null if unknown; C(thresholds), metric to C(warning) and C(critical); C(levels), logger to level; C(overrides), keys alone;
      C(artifacts), those of the blueprints that the repository has, with C(sha1) and C(size).
    - Null if no member answers.
  returned: when the members were asked
  type: dict
  sample:
    blueprints: [{id: "org.example:shop:1.0.0", slices: [{artifact: "org.example:cart:1.0.0", instances: 2, minimum: 1}], dependencies: [], further: []}]
    counts: {"org.example:cart:1.0.0": 3}
    thresholds: {cpu.usage: {warning: 0.6, critical: 0.9}}
    levels: {}
    overrides: []
    artifacts: {}
members:
  description: The members that show this state, the largest group that agrees.
  returned: when the members were asked
  type: list
  elements: str
  sample: [n1, n2]
others:
  description: Groups of other members, each with C(members) and C(difference), the state that they show instead.
  returned: when the members were asked
  type: list
  elements: dict
  sample: [{members: [n3], difference: [nothing at all]}]
tied:
  description: Members of another group of the same size. Then set O(source).
  returned: when the members were asked
  type: list
  elements: str
losses:
  description: What cannot be restored, each with C(code), C(sentence), and the C(option) that allows it.
  returned: when the members were asked
  type: list
  elements: dict
  sample:
    - code: override
      sentence: "The API hides the value of the configuration override my.key. Give it in aether_overrides."
      option: aether_state_allow=override
troubles:
  description: Sentences about members that answer, but whose state cannot be read.
  returned: when the members were asked
  type: list
  elements: str
table:
  description: A table of each member's state, line by line.
  returned: when the members were asked
  type: list
  elements: str
equal:
  description: Whether the cluster has everything that is saved in O(path).
  returned: when O(path) is given
  type: bool
newer:
  description: State of the cluster that differs from the saved one or is not in it, as sentences.
  returned: when O(path) is given
  type: list
  elements: str
difference:
  description: All differences, also what is missing in the cluster.
  returned: when O(path) is given
  type: list
  elements: str
downtime_seconds:
  description: Seconds of downtime of the full restart that O(path) was saved for. Null before its end.
  returned: when O(path) is given
  type: float
saved:
  description: The states in O(directory), the newest first, each with C(path), C(complete), C(cluster), C(at), C(endpoints), C(ids), C(phase), C(why),
    and C(only_here), whether the hosts do not know of the full restart that it was saved for.
  returned: when the members were asked
  type: list
  elements: dict
path:
  description: Where in O(directory) an interrupted full restart has saved the state, or a new one can save it.
  returned: when O(directory) is given
  type: str
unfinished:
  description: As RV(path), but empty without an interrupted full restart.
  returned: when O(directory) is given
  type: str
phase:
  description:
    - The phase of the interrupted full restart, C(stopping), C(stopped) or C(formed), else empty.
    - With O(path), the phase of the restart that it was saved for.
  returned: when O(directory) or O(path) is given
  type: str
fetch_from:
  description: The host that has the state of the interrupted full restart. Empty if this controller has it.
  returned: when O(directory) is given
  type: str
"""

from ..module_utils.run_operation import run_module
from ..module_utils.operations.state import state_info

if __name__ == "__main__":
    run_module(state_info)
