#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: aether_preflight
short_description: Check whether hosts are ready for a cluster
version_added: 0.1.0
description:
  - Compares what the inventory wants with what the hosts showed, and says of everything that is wrong what to do about it.
  - Changes nothing, and asks a cluster only with O(key_role). Role C(aether_preflight) gathers what it needs.
options:
  hosts:
    description: What the hosts showed of themselves. By default what role C(aether_preflight) has registered in this play.
    type: list
    elements: dict
    default: []
  leaving:
    description: Ids of members that leave the cluster, and are not counted.
    type: list
    elements: str
    default: []
  accept:
    description: Codes of findings that are warnings instead of errors.
    type: list
    elements: str
    default: []
  key_role:
    description:
      - The role that O(api_key) must have for what playbooks will write.
        Nodes that run are asked whether they let the playbooks in and the key do that, by requests
        that change nothing.
      - V(VIEWER) asks no member.
    type: str
    choices: [VIEWER, OPERATOR, ADMIN]
    default: VIEWER
  on_errors:
    description: V(report) succeeds, with RV(ready) false.
    type: str
    choices: [fail, report]
    default: fail
extends_documentation_fragment:
  - pragmatica.aether.connection
  - pragmatica.aether.results
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = r"""
- name: Gather the facts about each host, and fail if one is not ready
  ansible.builtin.import_role:
    name: pragmatica.aether.aether_preflight

- name: Get the findings as data
  pragmatica.aether.aether_preflight:
    on_errors: report
  run_once: true
  register: preflight

- name: Show the findings
  ansible.builtin.debug:
    msg: "{{ preflight.lines }}"
"""

RETURN = r"""
msg:
  description: What was found or done, or what is wrong and what to do, as a sentence.
  returned: always
  type: str
failure:
  description: For branching on a failure, C(kind) and what belongs to it.
  returned: on failure
  type: dict
  sample: {kind: preflight, codes: [blocked, java]}
ready:
  description: Whether no finding is an error.
  returned: always
  type: bool
findings:
  description: Each with C(code), C(level) (V(error), V(warning), V(note)), C(host) (empty when it is about all), C(peer) (the other host of a pair) and
    C(message); errors first.
  returned: always
  type: list
  elements: dict
lines:
  description: The findings for people, one line for what is the same on several hosts.
  returned: always
  type: list
  elements: str
"""

from ..module_utils.run_operation import run_module
from ..module_utils.operations.members import preflight

if __name__ == "__main__":
    run_module(preflight)
