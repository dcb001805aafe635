# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_choice
short_description: Private - choose the saved state that a playbook restores
description:
  - It reads what earlier tasks have found on the hosts, and fails if a person must choose.
  - It runs on the controller.
options:
  moment:
    description: Where the playbook is, a function of C(plugin_utils/run/state_choice.py).
    type: str
    required: true
    choices: [before_full_restart, after_start, on_request, before_backup]
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"
