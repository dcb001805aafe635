#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_counts
short_description: Private - let the instance counts follow a change of members
description:
  - Role C(aether_verify) runs it. Counts are raised, and lowered where they exceed the members.
options:
  slice_instances:
    description: The value of C(aether_slice_instances).
    type: raw
  has_shrunk:
    description: Members have left. A count above the others falls, but not below its blueprint's.
    type: bool
    default: false
extends_documentation_fragment:
  - pragmatica.aether.connection
  - pragmatica.aether.results
  - pragmatica.aether.results.command
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"

from ..module_utils.operations.applications import counts
from ..module_utils.run_operation import run_module

if __name__ == "__main__":
    run_module(counts)
