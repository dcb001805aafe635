# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Set, change or remove the cluster's alert thresholds: those of the runbook, or the list aether_thresholds, for instance
#   -e '{"aether_thresholds": [{"metric": "cpu.usage", "warning": 0.6, "critical": 0.8}]}'
# An entry with state: absent is removed. Thresholds that the list does not name stay as they are.
- name: Check the inventory
  ansible.builtin.import_playbook: check_inventory.yml

- name: Set the alert thresholds
  hosts: "{{ aether_group | default('aether_nodes') }}"
  strategy: linear
  any_errors_fatal: false
  timeout: 0
  gather_facts: false
  tasks:
    - name: Check every threshold before the first one is set
      pragmatica.aether.aether_threshold: &threshold
        metric: "{{ item.metric | default('') }}"
        warning: "{{ item.warning | default(omit) }}"
        critical: "{{ item.critical | default(omit) }}"
        state: "{{ item.state | default(omit) }}"
        allow_starting: "{{ lookup('pragmatica.aether._variable', 'aether_allow_starting') }}"
      loop: &thresholds "{{ aether_thresholds | default([{'metric': 'cpu.usage'}, {'metric': 'heap.usage'}]) }}"
      run_once: true
      check_mode: true
      changed_when: false

    - name: Take the cluster's lock
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_lock
      vars:
        aether__playbook: thresholds

    - name: Set, change or remove the thresholds
      pragmatica.aether.aether_threshold: *threshold
      loop: *thresholds
      run_once: true
      register: aether__set

    - name: Read the cluster's thresholds
      pragmatica.aether.aether_info:
        gather: [thresholds]
      run_once: true
      register: aether__alerts

    - name: Show the outcome and the thresholds
      ansible.builtin.debug:
        msg:
          done: "{{ aether__set.results | map(attribute='msg') | list }}"
          thresholds: "{{ aether__alerts.document.thresholds or [] }}"
      run_once: true

    - name: Return the cluster's lock
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_lock
        tasks_from: free.yml

    - name: Check that the keepers save the change
      ansible.builtin.import_tasks: tasks/check_saved.yml
      vars:
        aether__outcome: "{{ aether__set }}"
