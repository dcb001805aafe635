# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Keep the cluster's state on the hosts
  when:
    - not aether__plan.plan.stays_stopped
    - not hostvars | pragmatica.aether.steps_left(group=aether_group | default('aether_nodes'))
  block:
    - name: Install the keepers of the other hosts
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_keeper
        tasks_from: other_batches.yml
      vars: {aether__before_change: false}
      when: aether__other_batches is truthy

    - name: Install the keeper, and restore a saved state
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_keeper
        rolespec_validate: false

- name: Verify the cluster, and release its lock
  ansible.builtin.include_role:
    name: pragmatica.aether.aether_verify
    rolespec_validate: false
  when: not aether__plan.plan.stays_stopped

- name: Release the lock of a cluster that a switchover has stopped
  ansible.builtin.include_role:
    name: pragmatica.aether.aether_lock
    tasks_from: free.yml
  when: aether__plan.plan.stays_stopped

# The play may have left out hosts without a step.
- name: Note that the plan is carried out
  ansible.builtin.set_fact:
    aether__due: {}
  delegate_to: "{{ aether__item }}"
  delegate_facts: true
  loop: "{{ aether__plan.plan.everyone }}"
  loop_control: {loop_var: aether__item}
