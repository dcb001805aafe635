# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
name: _variable
short_description: Private - a variable of the collection as the option of a module
description:
  - Gives the value in the variable's type. If it is unset or empty, the option is left out. Any
    version may change this.
  - Unlike C(default(omit)), it fails for a value that names an undefined variable. So a typing
    error does not switch a check off.
options:
  _terms:
    description: The name of the variable.
    required: true
  host:
    description: Another host, on which the task would have the value.
    type: str
  default:
    description: The value of a variable that is unset or empty.
    type: raw
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"

from typing import Any

from ansible.plugins.lookup import LookupBase

from ..plugin_utils.inventory.variables import HostVariables


class LookupModule(LookupBase):
    def run(self, terms: Any, variables: Any = None, **options: Any) -> list[Any]:
        host = str(variables.get("inventory_hostname", ""))
        if "host" in options:
            here = HostVariables(variables["hostvars"], str(options["host"]))
        else:
            here = HostVariables({host: variables}, host, self._templar.template)
        values = [here.get(str(name)) for name in terms]
        omit = variables.get("omit")  # None since ansible-core 2.19, which has the same effect
        return [options.get("default", omit) if value is None else value for value in values]
