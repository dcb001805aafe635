# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Scale one slice, or apply a whole blueprint, and wait until every member shows it:
#   -e aether_artifact=org.example:my-slice:1.0.0 -e aether_instances=5
#   -e aether_blueprint=shop.toml
# Without either, every slice gets exactly the count of aether_slice_instances.
# A refusal names the variable that overrides it. --check --diff shows what would change.
- name: Check the inventory
  ansible.builtin.import_playbook: check_inventory.yml

- name: Scale slices
  hosts: "{{ aether_group | default('aether_nodes') }}"
  strategy: linear
  any_errors_fatal: false
  timeout: 0
  gather_facts: false
  vars:
    ansible_pipelining: "{{ hostvars[inventory_hostname].ansible_pipelining | default(true) }}"
    aether__blueprint: "{{ aether_blueprint | default('', true) }}"
  tasks:
    - name: Check that a slice or a blueprint is named
      ansible.builtin.assert:
        that:
          - (aether__blueprint | length > 0) != (aether__scales | length > 0)
          - aether__blueprint | length > 0 or aether_instances is defined
        fail_msg: >-
          No changes were made. Name either a slice, with -e aether_artifact=GROUP:ARTIFACT:VERSION -e aether_instances=NUMBER, or a blueprint, with
          -e aether_blueprint=shop.toml, or set aether_slice_instances. [no_blueprint]
        quiet: true
      vars:
        aether__scales: "{{ aether_artifact | default('', true) }}"
        aether__count: "{{ aether_instances | default('', true) }}"
        aether__arguments: "{{ aether__blueprint or aether__scales or aether__count }}"
      run_once: true
      when: aether__arguments is truthy or aether_slice_instances | default('') is falsy

    # Before the lock, so that a typing error holds up nobody.
    - name: Check the slice or the blueprint
      pragmatica.aether.aether_blueprint:
        src: "{{ aether__blueprint or omit }}"
        validate_only: true
        slice_instances: "{{ lookup('pragmatica.aether._variable', 'aether_slice_instances') }}"
        artifact: "{{ lookup('pragmatica.aether._variable', 'aether_artifact') }}"
        instances: "{{ lookup('pragmatica.aether._variable', 'aether_instances') }}"
      run_once: true

    - name: Take the cluster's lock
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_lock
      vars:
        aether__playbook: scale_slices
        aether__extra_lock_seconds: 480  # instances may take minutes to start

    - name: Scale the slice or apply the blueprint
      pragmatica.aether.aether_blueprint:
        src: "{{ aether__blueprint or omit }}"
        artifact: "{{ lookup('pragmatica.aether._variable', 'aether_artifact') }}"
        instances: "{{ lookup('pragmatica.aether._variable', 'aether_instances') }}"
        slice_instances: "{{ lookup('pragmatica.aether._variable', 'aether_slice_instances') }}"
        prune: "{{ lookup('pragmatica.aether._variable', 'aether_prune') }}"
        allow_downtime: "{{ lookup('pragmatica.aether._variable', 'aether_allow_downtime') }}"
        allow_swap: "{{ lookup('pragmatica.aether._variable', 'aether_allow_swap') }}"
        allow_unplaceable: "{{ lookup('pragmatica.aether._variable', 'aether_allow_unplaceable') }}"
        allow_starting: "{{ lookup('pragmatica.aether._variable', 'aether_allow_starting') }}"
        allow: "{{ lookup('pragmatica.aether._variable', 'aether_deploy_allow') }}"
        rollback_on_failure: "{{ lookup('pragmatica.aether._variable', 'aether_rollback_on_failure') }}"
        timeout: "{{ lookup('pragmatica.aether._variable', 'aether_scale_timeout') }}"
      run_once: true
      register: aether__scaled
      failed_when: aether__scaled is failed and aether__scaled.failure is undefined

    - name: Fail if the last attempt has failed
      ansible.builtin.fail:
        msg: "{{ aether__scaled.msg }}"
      run_once: true
      when: aether__scaled.failure is defined

    - name: Look at the cluster
      pragmatica.aether.aether_info:
      run_once: true
      register: aether__slices

    - name: Show the outcome and the slices
      ansible.builtin.debug:
        msg: "{{ aether__scaled.msg.splitlines() + aether__slices.slice_table }}"
      run_once: true

    - name: Return the cluster's lock
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_lock
        tasks_from: free.yml

    - name: Check that the keepers save the change
      ansible.builtin.import_tasks: tasks/check_saved.yml
      vars:
        aether__outcome: "{{ aether__scaled }}"
