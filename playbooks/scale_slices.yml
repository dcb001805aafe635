# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Scale one slice, or apply a whole blueprint, and wait until every member shows it:
#   -e aether_artifact=org.example:my-slice:1.0.0 -e aether_instances=5
#   -e aether_blueprint=shop.toml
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
    aether__blueprint: "{{ aether_blueprint | default(blueprint | default(''), true) }}"
  tasks:
    - name: Check that a slice or a blueprint is named
      ansible.builtin.assert:
        that:
          - (aether__blueprint | length > 0) != (aether__scales | length > 0)
          - aether__blueprint | length > 0 or aether_instances is defined or instances is defined
        fail_msg: >-
          No changes were made. Name either a slice, with -e aether_artifact=GROUP:ARTIFACT:VERSION -e aether_instances=NUMBER, or a blueprint, with
          -e aether_blueprint=shop.toml [no_blueprint]
        quiet: true
      vars:
        aether__scales: "{{ aether_artifact | default(artifact | default(''), true) }}"
      run_once: true

    # Before the lock, so that a typing error holds up nobody.
    - name: Check the slice or the blueprint
      pragmatica.aether.aether_blueprint:
        src: "{{ aether__blueprint or omit }}"
        validate_only: true
      vars:
        aether__options: [aether_artifact, aether_instances]
      run_once: true

    - name: Take the cluster's lock
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_lock
      vars:
        aether__extra_lock_seconds: 480  # to keep routes, instances may move for minutes

    - name: Finish or undo an interrupted drain
      pragmatica.aether.aether_drain:
        state: settled
      run_once: true

    - name: Scale the slice or apply the blueprint
      pragmatica.aether.aether_blueprint:
        src: "{{ aether__blueprint or omit }}"
      vars:
        aether__options:
          - aether_artifact
          - aether_instances
          - aether_prune
          - aether_allow_downtime
          - aether_allow_lost_routes
          - aether_allow_swap
          - aether_allow_unplaceable
          - aether_allow_starting
          - aether_rollback_on_failure
          - aether_scale_timeout
          - aether_cli
      run_once: true
      register: aether__scaled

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
