# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Move the traffic to a second cluster, without a downtime: -e aether_from=blue -e aether_to=green
# The target may have another size, Aether version or configuration, and with -e aether_blueprint=FILE a new version of an application.
# After an interruption, run the same command again.
- name: Lock both clusters, and plan the switchover
  ansible.builtin.import_playbook: switchover_plan.yml

# From here on, a play has no hosts if the plan lacks its stage, or if an earlier stage has failed.
- name: Empty the target for standby
  ansible.builtin.import_playbook: switchover_stage.yml
  vars: {aether__stage: build}

- name: Form the target
  ansible.builtin.import_playbook: site.yml
  vars:
    aether__stage: form
    aether_group: &target "{{ aether_to | default('aether_nodes') }}"
    aether__hosts: &hosts "{{ hostvars | default({}) | pragmatica.aether._switchover_hosts(aether_group, aether__stage) }}"
    aether__is_locked: true

- name: Remove the previous state of the target
  ansible.builtin.import_playbook: switchover_stage.yml
  vars: {aether__stage: clear}

- name: Copy the state into the target
  ansible.builtin.import_playbook: restore_state.yml
  vars:
    aether__stage: copy
    aether_group: *target
    aether__hosts: *hosts
    aether__is_locked: true
    aether_state_path: "{{ aether__switchover.state_path }}"
    aether_state_host: ""
    aether__max_instances: "{{ groups[aether_to] | length }}"

- name: Check the copy of the state
  ansible.builtin.import_playbook: switchover_stage.yml
  vars: {aether__stage: match}

- name: Deploy the new version on the target
  ansible.builtin.import_playbook: deploy.yml
  vars:
    aether__stage: deploy
    aether_group: *target
    aether__hosts: *hosts
    aether__is_locked: true
    aether_allow_standby: true
    aether__has_clients: false
    aether_auto_revert: false

- name: Check the target
  ansible.builtin.import_playbook: switchover_stage.yml
  vars: {aether__stage: prove}

- name: Check that the source has not changed
  ansible.builtin.import_playbook: switchover_stage.yml
  vars: {aether__stage: compare}

- name: Put the target into the load balancer
  ansible.builtin.import_playbook: switchover_stage.yml
  vars: {aether__stage: open}

- name: Take the source out of the load balancer
  ansible.builtin.import_playbook: switchover_stage.yml
  vars: {aether__stage: close}

- name: Observe the target
  ansible.builtin.import_playbook: switchover_stage.yml
  vars: {aether__stage: observe}

- name: After a failure, put the source back into the load balancer
  ansible.builtin.import_playbook: switchover_stage.yml
  vars: {aether__stage: reopen}

- name: After a failure, take the target out of the load balancer
  ansible.builtin.import_playbook: switchover_stage.yml
  vars: {aether__stage: withdraw}

- name: Make the target the active cluster
  ansible.builtin.import_playbook: switchover_stage.yml
  vars: {aether__stage: commit}

- name: Stop the source
  ansible.builtin.import_playbook: switchover_stage.yml
  vars: {aether__stage: stop}

- name: Finish the switchover
  hosts: ["{{ aether_to | default('!all') }}", "{{ aether_from | default('!all') }}"]
  strategy: linear
  any_errors_fatal: false
  timeout: 0
  gather_facts: false
  vars:
    ansible_pipelining: "{{ hostvars[inventory_hostname].ansible_pipelining | default(true) }}"
  tasks:
    - name: Release the locks of both clusters
      ansible.builtin.import_role:
        name: pragmatica.aether.aether_lock
        tasks_from: free.yml
      when: aether__lock_verdict is defined

    - name: Fail if the switchover has not finished
      pragmatica.aether._aether_switchover:
        step: outcome
      run_once: true
      register: aether__switched
      when: not ansible_check_mode

    - name: Show the outcome
      ansible.builtin.debug:
        msg: "{{ aether__switched.table }}"
      run_once: true
      when: not ansible_check_mode
