#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_routes
short_description: Private - wait until every member serves every route
description:
  - Waits up to 10 seconds for routes, consumers and scheduled tasks that a member lacks, and then
    fails with C(lost_routes). It changes nothing.
extends_documentation_fragment:
  - pragmatica.aether.connection
  - pragmatica.aether.results
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"

from ..module_utils.operations.applications import routes
from ..module_utils.run_operation import run_module

if __name__ == "__main__":
    run_module(routes)
