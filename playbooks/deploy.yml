# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Release a new version of an application, and put the former one back if the new one is bad:
#   -e aether_blueprint=shop.toml -e aether_check_path=/notes/count
# --check shows what would be copied, migrated and replaced.
- name: Check the inventory
  ansible.builtin.import_playbook: check_inventory.yml
  vars:
    aether__deploys: true

- name: Release the application
  hosts: "{{ aether__hosts | default(aether_group | default('aether_nodes')) }}"
  strategy: linear
  any_errors_fatal: false
  timeout: 0
  gather_facts: false
  vars:
    ansible_pipelining: "{{ hostvars[inventory_hostname].ansible_pipelining | default(true) }}"
    aether__blueprint: "{{ aether_blueprint | default('', true) }}"
  tasks:
    - name: Check that a blueprint is named
      ansible.builtin.assert:
        that: aether__blueprint | length > 0
        fail_msg: "No changes were made. Name the blueprint of the new version: -e aether_blueprint=shop.toml [no_blueprint]"
        quiet: true
      run_once: true

    # Nothing can renew it while a task runs, so it lasts for the longest release, and for the way back.
    - name: Take the cluster's lock
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_lock
      vars:
        aether__playbook: deploy
        aether__extra_lock_seconds: 480  # instances may take minutes to start
        aether__healthy:
          - "{{ aether_healthy_deadline | default(60) }}"
          - "{{ aether_min_healthy_time | default(10) }}"
        aether__migration: "{{ aether_migration_timeout | default(600) if aether__blueprint is search('[.]jar$') else 0 }}"
        aether_lock_planning_seconds: "{{ 60 + 5 * (aether__healthy | map('float') | max) + aether__migration | float }}"

    # It would not find the JARs where they are copied to.
    - name: Refuse a node in standby, or one that the collection has not installed
      pragmatica.aether._aether_host_info:
        refuse_foreign: true
        refuse_standby: "{{ not aether_allow_standby | default(false) | bool }}"
      become: true
      any_errors_fatal: true
      vars: {aether__if_reachable: true, aether__checks_identity: true}

    - name: Release the new version
      pragmatica.aether.aether_deploy:
        src: "{{ aether__blueprint }}"
        has_clients: "{{ aether__has_clients | default(true) }}"
        slice_instances: "{{ lookup('pragmatica.aether._variable', 'aether_slice_instances') }}"
        jars: "{{ lookup('pragmatica.aether._variable', 'aether_jars') }}"
        check_path: "{{ lookup('pragmatica.aether._variable', 'aether_check_path') }}"
        check_headers: "{{ lookup('pragmatica.aether._variable', 'aether_check_headers') }}"
        min_healthy_time: "{{ lookup('pragmatica.aether._variable', 'aether_min_healthy_time') }}"
        healthy_deadline: "{{ lookup('pragmatica.aether._variable', 'aether_healthy_deadline') }}"
        revert_after: "{{ lookup('pragmatica.aether._variable', 'aether_revert_after') }}"
        auto_revert: "{{ lookup('pragmatica.aether._variable', 'aether_auto_revert') }}"
        migration_timeout: "{{ lookup('pragmatica.aether._variable', 'aether_migration_timeout') }}"
        prune: "{{ lookup('pragmatica.aether._variable', 'aether_prune') }}"
        allow_downtime: "{{ lookup('pragmatica.aether._variable', 'aether_allow_downtime') }}"
        allow_unplaceable: "{{ lookup('pragmatica.aether._variable', 'aether_allow_unplaceable') }}"
        allow_starting: "{{ lookup('pragmatica.aether._variable', 'aether_allow_starting') }}"
        allow: "{{ lookup('pragmatica.aether._variable', 'aether_deploy_allow') }}"
      run_once: true
      register: aether__release
      failed_when: aether__release is failed and aether__release.failure is not defined

    - name: Write the outcome to aether_release_file
      ansible.builtin.copy:
        content: "{{ aether__release | to_nice_json }}"
        dest: "{{ aether_release_file | expanduser | realpath }}"
        mode: "0644"
      delegate_to: localhost
      run_once: true
      vars:
        ansible_become: false  # also if the inventory sets it
      when: aether_release_file | default('') | length > 0

    - name: Return the cluster's lock
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_lock
        tasks_from: free.yml

    - name: Check that the keepers save the change
      ansible.builtin.import_tasks: tasks/check_saved.yml
      vars:
        aether__outcome: "{{ aether__release }}"

    - name: Show the outcome, and fail if the new version does not run
      ansible.builtin.assert:
        that: aether__release.failure is not defined
        success_msg: "{{ aether__release.msg.splitlines() }}"
        fail_msg: "{{ aether__release.msg }}"
      run_once: true
