#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_saved
short_description: Private - warn if no keeper saves a change
description:
  - Playbooks that change the cluster's state run it at their end.
options:
  keeper_port:
    description: The port of the keepers.
    type: int
    required: true
extends_documentation_fragment:
  - pragmatica.aether.connection
  - pragmatica.aether.results
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"

from ..module_utils.operations.state import saved_change as saved
from ..module_utils.run_operation import run_module

if __name__ == "__main__":
    run_module(saved)
