# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_credentials
short_description: Private - prove or write the credentials of a node's next start
version_added: 0.9.0
description:
  - Role C(aether_tls) runs it, and it reads that role's variables. Any version may change it.
options:
  state:
    description: V(proven) only checks, and V(written) only writes.
    type: str
    choices: [proven, written]
    default: proven
  owner:
    description: The owner of the private key.
    type: str
  group:
    description: The group of the certificate files.
    type: str
attributes:
  check_mode:
    support: full
    description: Changes nothing.
  diff_mode:
    support: none
    description: The files have secrets.
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"

RETURN = r"""
refused:
  description: True.
  returned: if the credentials are wrong
  type: bool
runs:
  description: Whether the node runs.
  returned: with O(state=proven)
  type: bool
owner:
  description: The value for O(owner).
  returned: with O(state=proven)
  type: str
group:
  description: The value for O(group).
  returned: with O(state=proven)
  type: str
"""
