#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_slice_jars
short_description: Private - copy JARs of slices to the hosts that lack them
description:
  - Takes each JAR from another host, or from the cluster's own repository. Restarts nothing.
  - Fails if the JAR of a slice that runs is nowhere, unless the members have a remote repository.
  - The task must reach the hosts, so it takes no O(endpoints), C(delegate_to) or C(async).
extends_documentation_fragment:
  - pragmatica.aether.connection
  - pragmatica.aether.results
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"

from ..module_utils.operations.applications import slice_jars
from ..module_utils.run_operation import run_module

if __name__ == "__main__":
    run_module(slice_jars)
