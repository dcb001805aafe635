# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Update the kernel, one host at a time
  hosts: aether_nodes
  gather_facts: false
  become: true
  serial: 1
  max_fail_percentage: 0
  vars:
    node: "{{ aether_node_id | default(inventory_hostname) }}"
    observe_seconds: 60
    aether_lock_planning_seconds: 1800
  roles:
    - role: pragmatica.aether.aether_lock
  tasks:
    - name: Update the packages
      ansible.builtin.apt:
        update_cache: true
        upgrade: dist

    - name: Drain the member, if the cluster survives that
      pragmatica.aether.aether_drain:
        name: "{{ node }}"

    - name: Reboot the host
      ansible.builtin.reboot:

    - name: Put the member back on duty
      pragmatica.aether.aether_drain:
        name: "{{ node }}"
        state: active

    - name: Check that the cluster stays healthy
      pragmatica.aether.aether_quorum_check:
        require: complete
        timeout: 60
        stable_for: "{{ observe_seconds }}"
      when: not ansible_check_mode

- name: Release the cluster's lock
  hosts: aether_nodes
  gather_facts: false
  tasks:
    - name: Release the cluster's lock
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_lock
        tasks_from: free.yml
