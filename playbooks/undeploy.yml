# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Remove an application, whichever version runs: -e aether_blueprint=org.example:shop
# A slice that another application needs is refused. --check shows what would be removed.
- name: Check the inventory
  ansible.builtin.import_playbook: check_inventory.yml

- name: Remove an application
  hosts: "{{ aether_group | default('aether_nodes') }}"
  strategy: linear
  any_errors_fatal: false
  timeout: 0
  gather_facts: false
  vars:
    ansible_pipelining: "{{ hostvars[inventory_hostname].ansible_pipelining | default(true) }}"
    aether__blueprint: "{{ aether_blueprint | default('', true) }}"
  tasks:
    - name: Check that an application is named
      ansible.builtin.assert:
        that: aether__blueprint is search(':')
        fail_msg: "No changes were made. Name the application as the playbook slices shows it: -e aether_blueprint=org.example:shop [no_blueprint]"
        quiet: true
      run_once: true

    - name: Take the cluster's lock
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_lock
      vars:
        aether__playbook: undeploy
        aether__extra_lock_seconds: 480  # instances may take minutes to start

    - name: Remove the application
      pragmatica.aether.aether_blueprint:
        id: "{{ aether__blueprint.split(':')[:2] | join(':') }}"
        state: absent
        allow_starting: "{{ lookup('pragmatica.aether._variable', 'aether_allow_starting') }}"
      run_once: true
      register: aether__removed

    - name: Show the outcome
      ansible.builtin.debug:
        msg: "{{ aether__removed.msg.splitlines() }}"
      run_once: true

    - name: Return the cluster's lock
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_lock
        tasks_from: free.yml

    - name: Check that the keepers save the change
      ansible.builtin.import_tasks: tasks/check_saved.yml
      vars:
        aether__outcome: "{{ aether__removed }}"
