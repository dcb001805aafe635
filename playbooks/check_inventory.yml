# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Part of every playbook about a cluster. These plays come first, and refuse a command that Ansible would misunderstand, before any host is touched.
# With the tag always they run whatever --tags says.

- name: Refuse an inventory without the cluster
  ansible.builtin.import_playbook: require_cluster.yml

# For each playbook that the user imports, because each may have its own variables. Not again for its parts.
- name: Check the inventory
  hosts: "{{ aether__nodes | pragmatica.aether._unchecked(hostvars | d({}) if aether__is_part else {}) }}"
  strategy: linear
  any_errors_fatal: false
  timeout: 0
  gather_facts: false
  tags: always
  vars:
    aether__group_hosts: "{{ groups[aether_group | default('aether_nodes', true)] | default([]) }}"
    aether__nodes: "{{ aether__group_hosts if aether__hosts | default(true) else [] }}"
    aether__is_part: "{{ aether__stage is defined or (aether__ends_change is defined and aether_change is defined) }}"
    aether__needs_all: "{{ aether_change is defined or aether__new_hosts is defined }}"
  tasks:
    # A host that cannot be reached has no facts. Then the next task names the variables.
    - name: Gather the facts that the inventory uses
      ansible.builtin.setup:
      when: inventory_hostname | pragmatica.aether._uses_facts(hostvars, aether__needs_all)
      ignore_unreachable: true
      failed_when: false

    - name: Check the variables and the options of the command
      pragmatica.aether._aether_inventory_check:
        hosts: "{{ ansible_play_hosts_all }}"
        change: "{{ aether__needs_all }}"
      run_once: true
      register: aether__inventory

    - name: Set variables that have another name or form now
      ansible.builtin.set_fact:
        "{{ item.name }}": "{{ item.value if 'value' in item else hostvars[item.host][item.name] | from_yaml }}"
      delegate_to: "{{ item.host }}"
      delegate_facts: true
      loop: "{{ aether__inventory.translated }}"
      no_log: "{{ 'value' not in item }}"
      run_once: true
