#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_node_files
short_description: Private - write the files with which a node starts next
description:
  - Role C(aether_service) runs it after it has looked at the host.
options:
  state:
    description: V(checked) only fails if the node could not start with these files.
    type: str
    choices: [checked, written]
    required: true
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"
