# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Write what clients need into the folder aether_access_dir of the controller: the certificate of the
# cluster's CA, and a file with which Aether's CLI verifies the members and signs in.
- name: Check the inventory
  ansible.builtin.import_playbook: check_inventory.yml
  vars:
    aether__writes: [aether_access_dir]

- name: Give the controller the certificates of the cluster
  hosts: "{{ aether_group | default('aether_nodes') }}"
  strategy: linear
  any_errors_fatal: false
  timeout: 0
  gather_facts: false
  tasks:
    - name: Write what follows from the cluster's secret
      ansible.builtin.include_tasks:
        file: tasks/cluster_access.yml
        apply:
          delegate_to: localhost
          run_once: true
          vars: {ansible_become: false}  # also if the inventory sets it
