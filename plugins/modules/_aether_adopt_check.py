#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_adopt_check
short_description: Private - compare nodes installed by hand with the inventory
version_added: 0.5.0
description:
  - Makes variables of what M(pragmatica.aether._aether_adopt_info) has registered as
    C(aether__running) on the hosts of the play. It runs on the controller, and changes nothing.
  - Fails if the inventory would give a member another configuration, environment or id than it
    runs with, or if something else of a node would be lost. C(aether_adopt_accept) overrides that.
  - Prints the variables if it fails, and in check mode. Secrets are named, not shown.
extends_documentation_fragment:
  - pragmatica.aether.read_only
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"

RETURN = r"""
msg:
  description: Why the members cannot be taken over, all reasons at once.
  returned: on failure
  type: str
inventory:
  description: The variables that describe what runs, as YAML. Empty if every member is adopted.
  returned: on success
  type: str
members:
  description: For each host that is to be taken over, what the plan needs of it.
  returned: on success
  type: dict
"""
