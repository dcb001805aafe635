#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: aether_config_check
short_description: Check a node's configuration before it is written
version_added: 0.1.0
description:
  - Aether does not refuse a wrong configuration. It drops a bad file and runs with defaults, drops or makes up peers, and takes a random id if it has none.
  - This module reports all errors at once, each with the fix. It changes nothing, and does not ask the cluster.
options:
  node_id:
    description: The id of the node.
    type: str
    required: true
  peers:
    description: The peer list, each C(id:host:port), with the node itself; with O(api=runbook) each C(host:port), without the node itself.
    type: list
    elements: str
    required: true
  socket:
    description: The node's own C(host:port), which must not be in O(peers) with O(api=runbook).
    type: str
  cluster_port:
    description: UDP port of the cluster. Gossip takes this port + 100.
    type: int
    default: 8090
  management_port:
    description: TCP port of the management API.
    type: int
    default: 8080
  app_http_port:
    description: TCP port of the application's HTTP.
    type: int
    default: 8070
  heap:
    description: Heap of the JVM, like V(512m) or V(4g).
    type: str
  gc:
    description: Garbage collector, V(zgc) or V(g1).
    type: str
  environment:
    description: V(local), V(docker) or V(kubernetes).
    type: str
  content:
    description: The text of C(aether.toml).
    type: str
  running_lists:
    description: For each running member the ids in its peer list, see RV(pragmatica.aether.aether_plan_info#module:plan).
    type: dict
    default: {}
  leaving:
    description: Ids of members that leave the cluster, so that O(peers) may lack them.
    type: list
    elements: str
    default: []
  tls:
    description: Whether the node uses TLS. It needs O(cluster_secret), or O(tls_files) with O(api=runbook).
    type: bool
    default: false
  tls_files:
    description: With O(api=runbook), the names or paths of the authority's certificate, the node's certificate and its key, as far as they are set.
    type: list
    elements: str
    default: []
  tls_key:
    description:
      - The file of the node's key where the task runs. It is an error if other users may read it, unless C(ansible-vault) has encrypted it.
      - The same applies to O(client_key), and to the key of the authority in O(own_ca).
    type: path
    default: ""
  own_ca:
    description: The folder of a private authority, which replaces O(tls_files).
    type: path
    default: ""
  api_keys:
    description: The API keys that the node accepts.
    type: list
    elements: dict
    default: []
    suboptions:
      key:
        description: The key itself.
        type: str
        required: true
      name:
        description: Name of its owner.
        type: str
        required: true
      role:
        description: V(VIEWER), V(OPERATOR) or V(ADMIN).
        type: str
        default: VIEWER
      app_roles:
        description: Roles of the key in applications. Without any, it has the role V(service).
        type: list
        version_added: 0.6.0
        elements: str
extends_documentation_fragment:
  - pragmatica.aether.connection
  - pragmatica.aether.results
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = r"""
- name: Check the configuration of a node
  pragmatica.aether.aether_config_check:
    node_id: n1
    peers: [n1:10.0.0.1:8090, n2:10.0.0.2:8090, n3:10.0.0.3:8090]
    heap: 512m
    gc: zgc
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
  sample: {kind: quorum, codes: [down, lost_majority]}
findings:
  description: The errors; on failure in RV(ignore:failure.findings).
  returned: success
  type: list
  elements: str
"""

from ..module_utils.run_operation import run_module
from ..module_utils.operations.members import config_check

if __name__ == "__main__":
    run_module(config_check)
