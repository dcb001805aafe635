#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_balancer
short_description: Private - take a member out of its load balancers, or put it back
description:
  - Role C(aether_roll) runs it on the member's host.
options:
  name:
    description: The member.
    type: str
    required: true
  state:
    description: With V(out), its health check fails until a task with V(in), or the end of the run.
    type: str
    choices: [out, in]
    default: out
  graceful:
    description: The fields of C(Graceful) in C(module_utils/cluster/members/member_step.py).
    type: dict
    required: true
  wait:
    description:
      - With V(in), wait until the balancers that checked the member use it again.
    type: bool
    default: true
  new:
    description: The member has just joined, so no balancer may know it yet.
    type: bool
    default: false
  notes:
    description: With V(out), what the same visit writes first, as C(_aether_notes) takes it.
    type: list
    elements: dict
    default: []
extends_documentation_fragment:
  - pragmatica.aether.connection
  - pragmatica.aether.results
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"

from ..module_utils.operations.members.step import balancer
from ..module_utils.run_operation import run_module

if __name__ == "__main__":
    run_module(balancer)
