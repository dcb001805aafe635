#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_firewall
short_description: Private - bring the packet filters of all hosts to what the inventory says
description:
  - Several roles run it once for the cluster.
  - It visits no host whose filter this run has found in order.
options:
  phase:
    description:
      - V(before_probes) admits new hosts for ten minutes, so that the network can be tested.
      - V(before_steps) adds the filter, and admits everybody whom the change needs.
      - V(at_end) shuts out those who have left.
      - V(for_own_node) is V(before_steps) for the host of the task, without a plan.
      - V(for_exporter) admits the host of the task to the management ports of O(groups).
    type: str
    choices: [before_steps, before_probes, at_end, for_own_node, for_exporter]
    default: before_steps
  groups:
    description: The inventory groups of the clusters that the exporter watches.
    type: list
    elements: str
    default: []
  healthy:
    description: Set by the action plugin. These members must stay healthy.
    type: list
    elements: str
    default: []
  stable_for:
    description: Set by the action plugin. Seconds for which they must do so.
    type: float
    default: 0.0
extends_documentation_fragment:
  - pragmatica.aether.connection
  - pragmatica.aether.results
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"

from ..module_utils.operations.members import firewall
from ..module_utils.run_operation import run_module

if __name__ == "__main__":
    run_module(firewall)
