#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_counts
short_description: Private - let the instance counts follow a change of members
description:
  - Roles C(aether_plan), C(aether_roll) and C(aether_verify) run it.
options:
  slice_instances:
    description: The value of C(aether_slice_instances).
    type: raw
  counts:
    description: Raise the slices to these counts instead, in a step of a plan.
    type: dict
    default: {}
  command:
    description: The beginning of the commands that messages advise. It comes from the inventory.
    type: str
    default: ansible-playbook
  leaving:
    description:
      - Members that are about to leave. The counts are lowered to those for the others.
      - Without any, counts are raised, and only lowered where they exceed the members.
    type: list
    elements: str
    default: []
  has_shrunk:
    description: Members have left. A count above the others falls, but not below its blueprint's.
    type: bool
    default: false
  most_instances:
    description:
      - With O(leaving), lower each slice to this count at most, until the drains are over.
      - V(0) makes no such room.
    type: int
    default: 0
extends_documentation_fragment:
  - pragmatica.aether.connection
  - pragmatica.aether.results
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"

from ..module_utils.operations.applications import counts
from ..module_utils.run_operation import run_module

if __name__ == "__main__":
    run_module(counts)
