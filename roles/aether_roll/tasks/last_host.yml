# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Keep the cluster's state on the hosts
  ansible.builtin.include_role:
    name: pragmatica.aether.aether_keeper
    tasks_from: all_batches.yml
  when:
    - not aether__plan.plan.stays_stopped
    - not hostvars | pragmatica.aether.steps_left(group=aether_group | default('aether_nodes'))

- name: Verify the cluster, and release its lock
  ansible.builtin.import_role:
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
