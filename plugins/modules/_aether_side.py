#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_side
short_description: Private - ask or prepare one cluster of a switchover
description:
  - Part of the playbook C(switchover).
options:
  check:
    description:
      - What to find out, or to wait for.
      - V(empty) deletes all state of the cluster.
      - V(paused) and V(resumed) change its scheduled tasks.
    type: str
    choices:
      [survey, unchanged, empty, equal, paused, resumed, fit, stays_fit, checked, admitted, out]
    default: survey
  expected: {description: What the plan requires of the cluster., type: dict, default: {}}
  source_state: {description: The fingerprint of the state that is copied., type: dict, default: {}}
  check_path: {description: A path that the application must answer on each member., type: str}
  check_headers: {description: Headers for O(check_path)., type: dict}
  keeper_port: {description: "The port of the keepers, 0 without any.", type: int, default: 0}
  observe_seconds: {description: How long V(stays_fit) watches., type: float, default: 30}
  balancer_delay: {description: Seconds for a balancer that a hook told., type: float, default: 4}
  balancer_checks:
    description: Good checks after which a balancer that reports no state uses a member.
    type: int
    default: 5
extends_documentation_fragment:
  - pragmatica.aether.connection
  - pragmatica.aether.results
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"

from ..module_utils.operations.switchover import side
from ..module_utils.run_operation import run_module

if __name__ == "__main__":
    run_module(side)
