# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_scratch
short_description: Private - start an isolated node, to see whether it starts
description:
  - Starts a scratch node on the host, waits until it answers or has ended, and removes it.
  - It has a network of its own with nothing but loopback, so every port is free, and it reaches
    no member, database or cloud. It writes only into empty folders in memory. systemd enforces
    both, and removes everything also if this module is killed.
  - A task gives O(step). The action plugin sets the other options from the inventory, and fails
    unless the node starts as it is told to.
  - Run it as root. It does not touch the node that runs on the host.
options:
  step:
    description: A step of a plan of M(pragmatica.aether._aether_plan_info) that starts a node, from
      filter P(pragmatica.aether._results_of#filter). Its JAR must be on the host.
    type: dict
  state_path:
    description: A saved state on the controller. If O(step) starts the first node with another
      JAR, the task also fails unless that JAR accepts the state's applications.
      Without O(step), only the installed JAR is asked about them.
    type: str
    default: ""
  node:
    description: The node in JSON, as C(Node) in C(module_utils/host/scratch.py) describes it.
    type: str
  service:
    description: Name of the systemd service of the host's own node. The transient units are
      named after it, such as C(aether-scratch).
    type: str
    default: aether
  timeout:
    description: Seconds for the node to answer.
    type: float
    default: 60.0
attributes:
  check_mode:
    support: none
    description: Is skipped, because the host may not have the JAR yet.
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"

import json
import os
import time

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.basics.errors import AetherError, with_code
from ..module_utils.basics.options import options
from ..module_utils.host.scratch import Scratch

SETTLE = 2.0  # seconds for which a node must keep running after its first answer
SPARE = 60.0  # seconds beyond the timeout, after which systemd ends the node by itself

ARGUMENT_SPEC = {
    "node": {"type": "str", "no_log": True},
    **options(step=dict, state_path="", service="aether", timeout=60.0),
}


def main() -> None:
    module = AnsibleModule(argument_spec=ARGUMENT_SPEC)
    given = module.params
    node = json.loads(given["node"])
    os.umask(0o022)  # the node's user has to enter the folders
    deadline = time.monotonic() + given["timeout"]
    seconds = given["timeout"] + SETTLE + SPARE
    try:
        with Scratch(module, given["service"] + "-scratch", seconds) as scratch:
            scratch.start(node)
            outcome = scratch.outcome(node, deadline, SETTLE)
    except AetherError as error:
        module.fail_json(msg=with_code(error.message, error.kind))
    module.exit_json(changed=False, outcome=outcome)


if __name__ == "__main__":
    main()
