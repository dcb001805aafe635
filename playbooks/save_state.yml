# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Save the cluster's state into a new directory on the controller, also from a cluster without a majority, as long as a member shows it.
# The play lists what the API does not return. Give that with aether_blueprint_files or aether_overrides, or allow its loss with aether_state_allow.
- name: Check the inventory
  ansible.builtin.import_playbook: check_inventory.yml

- name: Save the state
  hosts: "{{ aether_group | default('aether_nodes') }}"
  strategy: linear
  any_errors_fatal: false
  timeout: 0
  gather_facts: false
  tasks:
    - name: Look at the state
      pragmatica.aether._aether_state_info:
        source: "{{ lookup('pragmatica.aether._variable', 'aether_state_source') }}"
      run_once: true
      register: aether__seen

    - name: Find out why the cluster has no application
      when: (aether__seen.state or {}).get('blueprints') is falsy
      block:
        - name: Look for saved states on the hosts
          ansible.builtin.include_role:
            name: pragmatica.aether.aether_keeper
            tasks_from: inspect.yml

        - name: Refuse the backup of a cluster that has lost its state
          pragmatica.aether._aether_choice:
            moment: before_backup
          run_once: true

    - name: Save and verify the state
      pragmatica.aether.aether_state:
        state: saved
        path: "{{ aether_state_path | default(aether__new_path, true) }}"
        cluster: "{{ aether__name }}"
        source: "{{ lookup('pragmatica.aether._variable', 'aether_state_source') }}"
        blueprint_files: "{{ lookup('pragmatica.aether._variable', 'aether_blueprint_files') }}"
        overrides: "{{ lookup('pragmatica.aether._variable', 'aether_overrides') }}"
        allow: "{{ lookup('pragmatica.aether._variable', 'aether_state_allow') }}"
      vars:
        aether__directory: "{{ aether_state_dir | default(aether__inventory.job.state_dir | default('~/aether-state')) }}"
        aether__new_path: "{{ aether__directory }}/{{ aether__folder_name }}-{{ now(utc=true, fmt='%Y%m%dT%H%M%SZ') }}"
        aether__folder_name: "{{ aether__name | string | regex_replace('[^A-Za-z0-9_.-]', '_') }}"
        aether__name: "{{ aether_cluster_name | default(aether_group | default('aether')) }}"
      run_once: true
      register: aether__saved

    - name: Add the entities, streams and topics
      pragmatica.aether._aether_archive:
        state: saved
        path: "{{ aether__saved.path }}"
      run_once: true
      register: aether__data

    - name: Check that the saved state has the JAR of each slice
      ansible.builtin.assert:
        that: aether__saved.missing_jars is falsy or 'artifact' in aether__allowed
        fail_msg: >-
          {{ aether__saved.msg }} Keep your previous backup. To accept this one, add artifact to aether_state_allow. [artifact]
        quiet: true
      vars:
        aether__allowed: "{{ aether_state_allow | default([]) }}"
      run_once: true

    - name: Show the place and the source of the saved state
      ansible.builtin.debug:
        msg: "{{ [aether__saved.msg] + aether__data.lines + aether__saved.table }}"
      run_once: true
