# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Check that the cluster is complete, and every slice active and reachable.
# Show its table, and return the cluster's lock.
# At the end of a change, the minimum of each slice is enough.
- name: Check the inventory
  ansible.builtin.import_playbook: check_inventory.yml
  vars:
    aether__ends_change: true

- name: Verify the cluster
  hosts: "{{ aether__hosts | default(aether_group | default('aether_nodes')) }}"
  strategy: linear
  any_errors_fatal: false
  timeout: 0
  gather_facts: false
  max_fail_percentage: 0
  vars:
    ansible_pipelining: "{{ hostvars[inventory_hostname].ansible_pipelining | default(true) }}"
  tasks:
    - name: Stop admitting the members that have left
      pragmatica.aether._aether_admission:
        phase: at_end
      run_once: true

    - name: Shut out the hosts that a change has removed
      pragmatica.aether._aether_firewall:
        phase: at_end
      run_once: true

    - name: Verify the cluster
      ansible.builtin.import_role:
        name: pragmatica.aether.aether_verify
        rolespec_validate: false  # it has no options
