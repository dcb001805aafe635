#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: aether_start_check
short_description: For older playbooks - fail if a node runs without parts of its configuration
version_added: 0.1.0
description:
  - Aether also starts without its configuration file, keys, TLS, peers or ports, and only its
    journal shows that.
  - M(pragmatica.aether.aether_node) does this check after each start, so new playbooks do not need
    this module.
options:
  name:
    description: The id that the node must have.
    type: str
    required: true
  start:
    description: How the node started, RV(pragmatica.aether.aether_service#module:start).
    type: dict
    required: true
  peers:
    description: >-
      The peer list that the node must have, each C(ID:HOST:PORT), with the node itself. If empty,
      it is not checked.
    type: list
    elements: str
    default: []
  release:
    description: >-
      The sha256 of the JAR that must run, or its first digits. If empty, it is not checked.
    type: str
    default: ""
  banner:
    description: >-
      A text that Aether shows in the journal when it starts. If empty, it is not checked.
    type: str
    default: ""
  cluster_port:
    description: UDP port of the cluster. Gossip takes this port + 100.
    type: int
    default: 8090
  keys_configured:
    description: Whether the node must have API keys.
    type: bool
    default: false
  tls:
    description: Whether the node must use TLS.
    type: bool
    default: false
  timeout:
    description: Seconds to wait for the node's first answer.
    type: float
    default: 10.0
extends_documentation_fragment:
  - pragmatica.aether.connection
  - pragmatica.aether.results
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = r"""
- name: Look at the last start of the node
  pragmatica.aether.aether_service:
  register: service

- name: Check that the node runs with its configuration
  pragmatica.aether.aether_start_check:
    name: "{{ inventory_hostname }}"
    start: "{{ service.start }}"
"""

RETURN = r"""
msg:
  description: What was found, or what is wrong and what to do.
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
node:
  description: The C(id) of the node.
  returned: when nothing is wrong
  type: dict
  sample: {id: n1}
answered:
  description: Whether the node answered. If not, only its journal was checked.
  returned: when nothing is wrong
  type: bool
findings:
  description: >-
    What is wrong, each with C(code), C(message) and C(evidence). On failure they are in
    RV(failure).
  returned: when nothing is wrong
  type: list
  elements: dict
actions:
  description: The writes that were sent. There are never any.
  returned: when nothing is wrong
  type: list
  elements: dict
waited:
  description: How long the task waited in C(seconds), and how often it asked (C(polls)).
  returned: when nothing is wrong
  type: dict
  sample: {seconds: 0.1, polls: 1}
failure:
  description: For branching on a failure, C(kind) and what belongs to it.
  returned: on failure
  type: dict
  sample: {kind: bad_start, node: n1, codes: [gossip_port_taken]}
"""

from ..module_utils.operations.members import start_check
from ..module_utils.run_operation import run_module

if __name__ == "__main__":
    run_module(start_check)
