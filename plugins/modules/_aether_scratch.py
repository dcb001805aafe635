# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_scratch
short_description: Private - start isolated nodes, to see whether they start
description:
  - Starts scratch nodes on the host, waits until each answers or has ended, and removes them.
  - They have a network of their own with nothing but loopback, so every port is free, and they
    reach no member, database or cloud. They write only into empty folders in memory. systemd
    enforces both, and removes everything also if this module is killed.
  - With O(step), the node is made from the inventory, and the task fails unless it starts as it
    is told to. With O(nodes), the task only reports.
  - Run it as root. It does not touch the node that runs on the host.
options:
  step:
    description: A step of a plan of M(pragmatica.aether._aether_plan_info) that starts a node, from
      filter P(pragmatica.aether._results_of#filter). Its JAR must be on the host.
    type: dict
  nodes:
    description: The nodes to start, one after the other. They can reach each other on loopback.
    type: list
    elements: dict
    default: []
    suboptions:
      name:
        description: A name for the node, of letters, digits, C(.), C(_) and C(-).
        type: str
        required: true
      command:
        description: The program and its arguments.
        type: list
        elements: str
        required: true
      port:
        description: The TCP port on which the node answers when it has started.
        type: int
        default: 8080
      probe_path:
        description: A path to request on O(nodes[].port), without an API key.
        type: str
        default: ""
      tls:
        description: Whether that request uses TLS.
        type: bool
        default: false
      user:
        description: The user that runs it.
        type: str
        default: aether
      group:
        description: The group that runs it.
        type: str
        default: aether
      properties:
        description: Further lines of its systemd service, such as V(EnvironmentFile=/etc/a.env).
        type: list
        elements: str
        default: []
      folders:
        description:
          - Folders of the host in whose place the node finds empty ones, and may write.
          - Those in which O(service) may write are added.
        type: list
        elements: path
        default: []
      files:
        description:
          - Files of the node. They are written into its own folder, and not to their paths.
          - Where O(nodes[].command) or O(nodes[].properties) name such a path, alone or after
            C(=), the node gets the path of its own file.
        type: list
        elements: dict
        default: []
        suboptions:
          path:
            description: Path of the file.
            type: path
            required: true
          content:
            description: Content of the file.
            type: str
          secret_content:
            description: Content of a file with secrets, encoded in Base64.
            type: str
          owner:
            description: Its owner.
            type: str
            default: root
          group:
            description: Its group.
            type: str
            default: root
          mode:
            description: Its permissions.
            type: str
            default: "0644"
          shared:
            description: Whether the file also gets the lines that the administrator has written
              into the file of the host.
            type: bool
            default: false
  service:
    description: Name of the systemd service of the host's own node. The transient units are
      named after it, such as C(aether-scratch).
    type: str
    default: aether
  timeout:
    description: Seconds for all nodes to answer. With O(step), it is C(aether_ready_timeout).
    type: float
    default: 60.0
attributes:
  check_mode:
    support: none
    description: Is skipped, because the host may not have the JAR yet.
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"

import os
import time

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.basics.errors import AetherError, with_code
from ..module_utils.basics.names import is_node_id
from ..module_utils.basics.options import options
from ..module_utils.host.scratch import NODE, Scratch

SETTLE = 2.0  # seconds for which a node must keep running after its first answer
SPARE = 60.0  # seconds beyond the timeout, after which systemd ends the nodes by itself
ARGUMENT_SPEC = {
    "nodes": {"type": "list", "elements": "dict", "default": [], "options": NODE},
    **options(step=dict, service="aether", timeout=60.0),
}


def main() -> None:
    module = AnsibleModule(argument_spec=ARGUMENT_SPEC)
    given = module.params
    nodes, timeout = given["nodes"], given["timeout"]
    names = {node["name"] for node in nodes if is_node_id(node["name"])}
    if not nodes or len(names) < len(nodes):
        text = "Give step, or nodes that each have another name of letters, digits, '.', '_', '-'."
        module.fail_json(msg=with_code(text, "bad_input"))
    os.umask(0o022)  # the node's user has to enter the folders
    outcomes, deadline = [], time.monotonic() + timeout
    seconds = timeout + SETTLE * len(nodes) + SPARE
    try:
        with Scratch(module, given["service"] + "-scratch", seconds) as scratch:
            for node in nodes:
                scratch.start(node)
                outcomes.append(scratch.outcome(node, deadline, SETTLE))
    except AetherError as error:
        module.fail_json(msg=with_code(error.message, error.kind))
    module.exit_json(changed=False, nodes=outcomes)


if __name__ == "__main__":
    main()
