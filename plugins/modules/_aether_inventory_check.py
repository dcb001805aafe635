#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_inventory_check
short_description: Private - refuse an inventory or a command that is wrong
version_added: 0.2.0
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
extends_documentation_fragment:
  - pragmatica.aether.read_only
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"

RETURN = r"""
role_folders:
  description: Where the playbooks look for the roles of your hooks, besides C(roles_path).
  returned: when the inventory was checked
  type: list
  elements: str
msg:
  description: Why the playbook is refused, all reasons at once.
  returned: on failure
  type: str
translated:
  description: >-
    Variables whose value is derived or corrected, each with its C(host), C(name) and C(value).
    C(aether_api_keys) that are written as one text come without C(value).
  returned: always
  type: list
  elements: dict
report:
  description: Where reports of changes belong (C(folder)), and the name of the C(cluster).
  returned: if C(aether_report_dir) is set
  type: dict
  sample: {folder: /srv/reports, cluster: shop}
"""
