# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
name: _gate
short_description: Private - a named safety condition of the roles and playbooks
description:
  - Evaluates the condition with the variables of the task. Any version may change this.
  - An unknown name is an error, and so is a missing result that the condition needs.
options:
  _terms:
    description: The name of the condition.
    required: true
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"

from typing import Any

from ansible.plugins.lookup import LookupBase

from ..plugin_utils.inventory.variables import HostVariables
from ..plugin_utils.run.gates import Gates


class LookupModule(LookupBase):
    def run(self, terms: Any, variables: Any = None, **_options: Any) -> list[bool]:
        host = str(variables["inventory_hostname"])
        gates = Gates(HostVariables({host: variables}, host, self._templar.template))
        return [getattr(gates, str(name)) for name in terms]
