# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_choice
short_description: Private - choose the saved state that a playbook restores
version_added: 0.12.0
description:
  - It reads what earlier tasks have found on the hosts, and fails if a person must choose.
  - It runs on the controller. Any version may change it.
options:
  moment:
    description: Where the playbook is, a function of C(plugin_utils/run/state_choice.py).
    type: str
    required: true
    choices: [before_full_restart, after_start, on_request, before_backup]
extends_documentation_fragment:
  - pragmatica.aether.read_only
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"

RETURN = r"""
host:
  description: The host with the chosen state. The other results are the further fields of
    C(Restoring) in C(module_utils/saving/restoring.py).
  returned: success
  type: str
"""
