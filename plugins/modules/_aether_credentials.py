# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_credentials
short_description: Private - prove or write the credentials of a node's next start
description:
  - Role C(aether_tls) runs it, and it reads that role's variables.
options:
  state:
    description: V(proven) only checks, and V(written) only writes.
    type: str
    choices: [proven, written]
    default: proven
  group:
    description: The group of the key files.
    type: str
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"
