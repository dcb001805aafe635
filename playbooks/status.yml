# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Show the members, and what needs attention, with the command that fixes it. Changes nothing, and does not fail if the cluster is unhealthy.
# With ssh and root it also compares what runs on the hosts with the inventory. With aether_check_path it asks the application.
- name: Check the inventory
  ansible.builtin.import_playbook: check_inventory.yml

- name: Show the cluster
  hosts: "{{ aether_group | default('aether_nodes') }}"
  strategy: linear
  any_errors_fatal: false
  timeout: 0
  gather_facts: false
  tasks:
    - name: Look at the hosts that can be reached
      pragmatica.aether._aether_host_info:
      become: true
      timeout: 30  # ssh waits for minutes if its host has died during an open connection
      ignore_errors: true
      vars:
        aether__if_reachable: true
        ansible_pipelining: "{{ hostvars[inventory_hostname].ansible_pipelining | default(true) }}"
      register: aether__host
      when: aether_compare_hosts | default(true) | bool

    # The table names a variable that cannot be used, and what is left out because of it.
    - name: Look at the cluster
      pragmatica.aether.aether_info:
        compare: true
        slice_instances: "{{ lookup('pragmatica.aether._variable', 'aether_slice_instances', errors='ignore') }}"
        gather: [members, lifecycle, slices, certificate]
        keeper_port: "{{ aether_keeper_port | default(9186) if aether_keeper | default(true) | bool else 0 }}"
        check_path: "{{ lookup('pragmatica.aether._variable', 'aether_check_path', errors='ignore') }}"
        check_headers: "{{ lookup('pragmatica.aether._variable', 'aether_check_headers', errors='ignore') }}"
      run_once: true
      register: aether__status

    - name: Show the cluster
      ansible.builtin.debug:
        msg: "{{ aether__status.table }}"
      run_once: true
