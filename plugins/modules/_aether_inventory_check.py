#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_inventory_check
short_description: Private - refuse an inventory or a command that is wrong
description:
  - The first task of every playbook of this collection. It runs on the controller, and changes
    nothing.
  - It refuses a cluster without hosts, tags that leave out every step, and values that cannot be
    used.
  - It refuses parts of the command that Ansible would cut, drop or redirect, or that have no effect
    on the play, and a file on the controller that the play could not write.
  - It warns of unknown variables that look like typing errors, and of C(group_vars) and
    C(host_vars) that Ansible does not read.
options:
  hosts:
    description: The hosts of the cluster in this play.
    type: list
    elements: str
    default: []
  change:
    description: Whether the playbook needs all variables of its nodes. Each must have a usable
      value.
    type: bool
    default: false
  only_command:
    description: Whether to check the command alone, for a playbook that needs no usable inventory.
    type: bool
    default: false
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"
