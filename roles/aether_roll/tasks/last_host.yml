# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Keep the cluster's state on the hosts
  ansible.builtin.include_role:
    name: pragmatica.aether.aether_keeper
    tasks_from: all_batches.yml
  when:
    - aether__batch.end.verifies
    - not hostvars | pragmatica.aether._steps_left(group=aether_group | default('aether_nodes'))

- name: Stop admitting the members that have left
  pragmatica.aether._aether_admission:
    phase: at_end

- name: Shut out the hosts that a change has removed
  pragmatica.aether._aether_firewall:
    phase: at_end

- name: Verify the cluster, and release its lock
  ansible.builtin.import_role:
    name: pragmatica.aether.aether_verify
    rolespec_validate: false
  when: aether__batch.end.verifies

- name: Name the members that are still down
  ansible.builtin.debug:
    msg: >-
      Warning: so far this run has left out {{ aether__batch.end.left_down | join(', ') }}, so the cluster
      is not complete, and its slices are not checked. A member starts if `when` lets the role run
      on its host.
  when: aether__batch.end.left_down is truthy

- name: Release the lock of a cluster that is stopped or not complete
  ansible.builtin.include_role:
    name: pragmatica.aether.aether_lock
    tasks_from: free.yml
  when: not aether__batch.end.verifies

# The play may have left out hosts without a step.
- name: Note that the plan is carried out
  ansible.builtin.set_fact:
    aether__due: {}
  delegate_to: "{{ aether__item }}"
  delegate_facts: true
  loop: "{{ aether__plan.plan.everyone }}"
  loop_control: {loop_var: aether__item}
