#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_state_info
short_description: Private - compare the members' states, and a saved one
description:
  - Asks every member, also without a majority. If members disagree, the largest group that agrees counts. Members that show no state do not count.
  - Changes nothing, neither in the cluster nor on disk. M(pragmatica.aether.aether_state) saves and restores the state.
options:
  path:
    description: A directory with a saved state, where the task runs, to compare with.
    type: path
  directory:
    description: The directory for the saved state of a full restart.
    type: path
  temporary:
    description: For a full restart, return a C(path) that lasts as long as the playbook, instead of one in O(directory).
    type: bool
    default: false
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
extends_documentation_fragment:
  - pragmatica.aether.connection
  - pragmatica.aether.hosts
  - pragmatica.aether.results
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"

from ..module_utils.run_operation import run_module
from ..module_utils.operations.state import state_info

if __name__ == "__main__":
    run_module(state_info)
