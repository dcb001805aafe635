# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_keeper
short_description: Private - bring the keeper of a host to what the inventory says
description:
  - Role C(aether_keeper) runs it. It calls C(_aether_service), unless the plan has
    found the keeper as it should be.
options:
  before_change:
    description: Only update a keeper that is there, with the members that the cluster has now.
    type: bool
    default: false
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"
