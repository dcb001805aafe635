# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations


class ModuleDocFragment:
    """The answers that the modules of the scaling runbook expect."""

    DOCUMENTATION = r"""
options: {}
notes:
  - With O(api=runbook), each member needs an endpoint, and must give the three answers below.
    Other fields are ignored.
  - 'C(GET /health) answers C({"quorum": true, "nodeCount": 3}).'
  - 'C(GET /cluster/status) answers C({"nodes": ["node1", "node2", "node3"]}). An entry may also be
    an object with C(id), C(nodeId) or C(name).'
  - 'C(GET /slices) answers C([{"nodeId": "node1", "artifact": "org.example:cart:1.0.0"}]), with
    one entry for each instance. Only scaling needs the artifact, and its field may have any name.
    An instance counts as active unless C(state) or C(status) has another value than C(ACTIVE),
    C(RUNNING), C(READY), C(STARTED), C(HEALTHY) or C(UP).'
"""
