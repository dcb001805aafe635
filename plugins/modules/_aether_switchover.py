#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_switchover
short_description: Private - check, plan or sum up a switchover
description:
  - Part of the playbook C(switchover). It runs on the controller.
options:
  step:
    description: Check the two groups, make the plan, or tell how the run has ended.
    type: str
    choices: [groups, plan, outcome]
    required: true
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"
