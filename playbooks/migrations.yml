# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Show the versions of the databases, and why a migration has failed. Repairs one with
#   -e aether_migration_retry=database
#      runs a failed migration again
#   -e aether_migration_baseline=database -e aether_migration_version=2 -e aether_deploy_allow=baseline
#      counts the database as version 2; you state that its table aether_schema_history has these rows
- name: Check the inventory
  ansible.builtin.import_playbook: check_inventory.yml

- name: Show or repair migrations
  hosts: "{{ aether_group | default('aether_nodes') }}"
  strategy: linear
  any_errors_fatal: false
  timeout: 0
  gather_facts: false
  vars:
    aether__retry: "{{ aether_migration_retry | default('', true) }}"
    aether__baseline: "{{ aether_migration_baseline | default('', true) }}"
    aether__repairs: "{{ (aether__retry ~ aether__baseline) | length > 0 }}"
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
        # An inventory may have a version of something else.
        version: "{{ aether_migration_version | default(omit) if aether__baseline else omit }}"
        retry: "{{ lookup('pragmatica.aether._variable', 'aether_migration_retry') }}"
        baseline: "{{ lookup('pragmatica.aether._variable', 'aether_migration_baseline') }}"
        timeout: "{{ lookup('pragmatica.aether._variable', 'aether_migration_timeout') }}"
        allow: "{{ lookup('pragmatica.aether._variable', 'aether_deploy_allow') }}"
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
