#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_step
short_description: Private - build a host's step from the plan and the inventory
description:
  - Role C(aether_roll) reads the result. It runs on the controller.
options:
  unfinished:
    description: Build what an earlier run has left of the host's step, not a step of the plan.
    type: bool
    default: false
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"
