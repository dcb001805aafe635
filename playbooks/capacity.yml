# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Measure every member and slice for -e aether_window_seconds=30, and advise whether to add instances or nodes, remove nodes, or use larger ones.
# Changes nothing. For pipelines: -e aether_fail_on=warning or critical, and -e aether_capacity_file=PATH for the data.
- name: Check the inventory
  ansible.builtin.import_playbook: check_inventory.yml

- name: Measure the members and advise on the size of the cluster
  hosts: "{{ aether_group | default('aether_nodes') }}"
  strategy: linear
  any_errors_fatal: false
  timeout: 0
  gather_facts: false
  tasks:
    - name: Measure the host
      pragmatica.aether._aether_host_info:
        java: ""  # not needed
        cpu_seconds: "{{ [aether_window_seconds | default(30) | float, 5.0] | min }}"
      ignore_unreachable: true  # the next task asks its node anyway
      register: aether__host

    - name: Measure the members
      pragmatica.aether.aether_capacity_info:
        window: "{{ aether_window_seconds | default(30) }}"
        profile: "{{ lookup('pragmatica.aether._variable', 'aether_profile') }}"
        fail_on: "{{ lookup('pragmatica.aether._variable', 'aether_fail_on') }}"
        keeper_port: "{{ aether_keeper_port | default(9186) if aether_keeper | default(true) | bool else 0 }}"
      run_once: true
      register: aether__capacity
      failed_when: aether__capacity is failed and aether__capacity.failure.kind | default('') != 'capacity'

    - name: Show the advice
      ansible.builtin.debug:
        msg: "{{ aether__capacity.table }}"
      run_once: true

    - name: Write the data to aether_capacity_file
      ansible.builtin.copy:
        content: "{{ aether__measured | to_nice_json }}"
        dest: "{{ aether_capacity_file | expanduser | realpath }}"
        mode: "0644"
      delegate_to: localhost
      run_once: true
      vars:
        ansible_become: false  # also if the inventory sets it
        aether__measured:
          advice: "{{ aether__capacity.advice }}"
          members: "{{ aether__capacity.members }}"
          slices: "{{ aether__capacity.slices }}"
      when: aether_capacity_file | default('') | length > 0

    - name: Fail if findings reach aether_fail_on
      ansible.builtin.fail:
        msg: "{{ aether__capacity.msg }}"
      run_once: true
      when: aether__capacity.failure is defined
