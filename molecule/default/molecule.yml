# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
platforms:
  - name: app-1
    groups: [aether_nodes]
  - name: app-2
    groups: [aether_nodes]
  - name: app-3
    groups: [aether_nodes]
provisioner:
  inventory:
    group_vars:
      aether_nodes:
        aether_cluster_secret: a secret of the sandbox
scenario:
  test_sequence: [destroy, syntax, create, converge, idempotence, verify, destroy]
