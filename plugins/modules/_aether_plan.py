# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_plan
short_description: Private - say what role aether_plan does on a host
description:
  - Role C(aether_plan) reads the result. It runs on the controller.
options:
  reaches_old_host:
    description: Whether a later play of this run has the host of C(aether_old_host).
    type: bool
    default: false
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"
