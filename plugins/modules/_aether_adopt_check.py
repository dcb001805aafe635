#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_adopt_check
short_description: Private - compare nodes installed by hand with the inventory
description:
  - Makes variables of what M(pragmatica.aether._aether_adopt_info) has registered as
    C(aether__running) on the hosts of the play. It runs on the controller, and changes nothing.
  - Fails if the inventory would give a member another configuration, environment or id than it
    runs with, or if something else of a node would be lost. C(aether_adopt_accept) overrides that.
  - Prints the variables if it fails, and in check mode. Secrets are named, not shown.
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"
