# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
name: _on_controller
short_description: Private - whether the current task is delegated to the controller
description:
  - Role C(aether_hooks) decides about C(become) with it. Any version may change it.
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"

from typing import Any

from ansible import constants as C
from ansible.plugins.lookup import LookupBase

from ..plugin_utils.ansible_compat.variables import delegated_host


class LookupModule(LookupBase):
    def run(self, terms: Any, variables: Any = None, **kwargs: Any) -> list[bool]:
        return [delegated_host(variables) in C.LOCALHOST]
