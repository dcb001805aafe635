# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Show the versions of the databases, and why a migration has failed.
# To run a failed migration again: -e aether_migration_retry=DATABASE
- name: Check the inventory
  ansible.builtin.import_playbook: check_inventory.yml

- name: Show or repair migrations
  hosts: "{{ aether_group | default('aether_nodes') }}"
  strategy: linear
  any_errors_fatal: false
  timeout: 0
  gather_facts: false
  vars:
    aether__repairs: "{{ aether_migration_retry | default('', true) is truthy }}"
  tasks:
    - name: Take the cluster's lock
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_lock
      vars:
        aether__playbook: migrations
        aether_lock_planning_seconds: "{{ 60 + aether_migration_timeout | default(600) | float }}"
      when: aether__repairs

    - name: Look at the migrations, or repair one
      pragmatica.aether.aether_application:
        retry: "{{ lookup('pragmatica.aether._variable', 'aether_migration_retry') }}"
        timeout: "{{ lookup('pragmatica.aether._variable', 'aether_migration_timeout') }}"
      run_once: true
      register: aether__migrations

    - name: Show the databases
      ansible.builtin.debug:
        msg: "{{ [aether__migrations.msg] + aether__migrations.database_table }}"
      run_once: true

    - name: Return the cluster's lock
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_lock
        tasks_from: free.yml
      when: aether__repairs
