# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_archive
short_description: Private - take entities, streams and topics from the archives on the hosts
description:
  - The task must reach the hosts, so it takes no O(endpoints), C(delegate_to) or C(async).
options:
  state:
    description:
      - V(seeded) gives the founders of a new cluster the data. All nodes must have stopped.
      - V(saved) adds the data to the saved state in O(path).
      - V(compared) tells whether the saved state in O(path) has data that the cluster lacks.
    type: str
    required: true
    choices: [seeded, saved, compared]
  path:
    description: A saved state. With O(state=seeded), the file that O(state=compared) has returned.
    type: path
    default: ""
  host:
    description: With O(state=compared), the host that has O(path), instead of the controller.
    type: str
    default: ""
  sources:
    description: The members whose hosts are asked, by default all.
    type: list
    elements: str
    default: []
  founders:
    description: The members that found the new cluster.
    type: list
    elements: str
    default: []
  allow_data_loss:
    description: The value of C(aether_allow_data_loss).
    type: bool
    default: false
extends_documentation_fragment:
  - pragmatica.aether.connection
  - pragmatica.aether.results
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"

from ..module_utils.operations.data import archive
from ..module_utils.run_operation import run_module

if __name__ == "__main__":
    run_module(archive)
