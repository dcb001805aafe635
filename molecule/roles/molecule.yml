# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Runs the examples in the roles' READMEs as a user does: from another folder, with the installed
# collection and Ansible's defaults. prepare.yml makes that folder.
platforms:
  - name: n1
    groups: [aether_nodes]
  - name: n2
    groups: [aether_nodes]
  - name: n3
    groups: [aether_nodes]
provisioner:
  env:
    ANSIBLE_COLLECTIONS_PATH: "${MOLECULE_EPHEMERAL_DIRECTORY}/installed"
  playbooks:
    converge: "${MOLECULE_EPHEMERAL_DIRECTORY}/project/aether_roll.yml"
    side_effect: renew.yml  # without one here, Molecule skips every side effect
  config_options:
    defaults:
      forks: 5
    ssh_connection:
      pipelining: false
  inventory:
    group_vars:
      aether_nodes:
        aether_jar: files/aether-node.jar
        aether_api: runbook  # only this one has certificate files
        aether_tls: true
        aether_tls_ca: files/ca.pem
        aether_tls_cert: files/{{ inventory_hostname }}.pem
        aether_tls_key: files/{{ inventory_hostname }}.key
        aether_ca_path: files/ca.pem
        aether_client_cert: files/client.pem
        aether_client_key: files/client.key
scenario:
  test_sequence:
    - destroy
    - create
    - prepare
    - converge
    - idempotence
    - side_effect renew.yml
    - converge
    - verify
    - side_effect ${MOLECULE_EPHEMERAL_DIRECTORY}/project/other_examples.yml
    - verify
    - destroy
