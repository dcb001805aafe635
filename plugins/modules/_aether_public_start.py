#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_public_start
short_description: Private - check that a node with public access opens no protected route
description:
  - Role C(aether_service) runs it.
options:
  node:
    description: The node that is to start with C(aether_app_access) set to V(public).
    type: str
    required: true
extends_documentation_fragment:
  - pragmatica.aether.connection
  - pragmatica.aether.open_routes
  - pragmatica.aether.results
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"

from ..module_utils.operations.members import public_start
from ..module_utils.run_operation import run_module

if __name__ == "__main__":
    run_module(public_start)
