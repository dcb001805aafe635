# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_role_check
short_description: Private - check the variables of the role that runs it
description:
  - Each role begins with it. It runs on the controller.
options:
  gathered:
    description: Whether the role has tried to gather the facts that the variables use.
    type: bool
    default: false
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"
