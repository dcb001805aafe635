# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Runs README's play of three roles, and the examples in the roles' READMEs, as a user does: from
# another folder, with the installed collection and Ansible's defaults. prepare.yml makes that folder.
platforms:
  - name: app-1
    groups: [aether_nodes]
  - name: app-2
    groups: [aether_nodes]
  - name: app-3
    groups: [aether_nodes]
provisioner:
  env:
    ANSIBLE_COLLECTIONS_PATH: "${MOLECULE_EPHEMERAL_DIRECTORY}/installed"
  playbooks:
    converge: "${MOLECULE_EPHEMERAL_DIRECTORY}/project/readme.yml"
    side_effect: "${MOLECULE_EPHEMERAL_DIRECTORY}/project/examples.yml"
  config_options:
    defaults:
      forks: 5
    ssh_connection:
      pipelining: false
  inventory:
    group_vars:
      aether_nodes:
        aether_jar: files/aether-node.jar
        aether_cluster_secret: a secret of the sandbox
verifier:
  directory: ../default/tests  # the roles give the same hosts as site, and restart no member
scenario:
  test_sequence: [destroy, create, prepare, converge, idempotence, side_effect, verify, destroy]
