# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_keeper
short_description: Private - bring the keeper of a host to what the inventory says
version_added: 0.8.0
description:
  - Role C(aether_keeper) runs it. It calls C(_aether_service), unless the plan has
    found the keeper as it should be. Any version may change it.
options:
  before_change:
    description: Only update a keeper that is there, with the members that the cluster has now.
    type: bool
    default: false
  peers:
    description: The members that the keeper of a new member knows until the last step.
    type: list
    elements: str
    default: []
attributes:
  check_mode:
    support: full
    description: Changes nothing.
  diff_mode:
    support: full
    description: Shows the files without secrets.
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"

RETURN = r"""
start:
  description: As M(pragmatica.aether._aether_service) returns it.
  returned: if the host was visited
  type: dict
"""
