#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_batch
short_description: Private - check a play that uses the roles, and say what its batch has to do
description:
  - Returns the fields of C(Batch) in C(plugin_utils/run/batch.py), for the roles C(aether_plan)
    and C(aether_roll). It runs on the controller.
options:
  check:
    description: What has just become known.
    type: str
    choices: [play, hosts, plan, step, end]
    required: true
  rolls:
    description: Whether role C(aether_roll) asks.
    type: bool
    default: false
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"
