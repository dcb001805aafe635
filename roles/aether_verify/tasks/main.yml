# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Find out what the plan has left
  ansible.builtin.import_tasks: run_end.yml

- name: Wait until the cluster is complete
  ansible.builtin.import_tasks: complete.yml

- name: Find members that only a restart helps
  ansible.builtin.import_tasks: run_end.yml

# A restart cures a damaged copy of a partition. Several members may have one.
- name: Restart members that only a restart helps
  ansible.builtin.include_tasks: restart_stuck.yml
  loop: "{{ [4, 3, 2, 1, 0] if aether__run_end.stuck else [0] }}"  # an empty loop is slow to skip
  loop_control: {loop_var: aether__restarts_left}
  when: aether__run_end.stuck is truthy

- name: Set the instance counts and their minimums
  pragmatica.aether._aether_counts:
    slice_instances: "{{ aether__plan.plan.slice_instances }}"
    has_shrunk: "{{ aether__plan.plan.change == 'remove' }}"
    members: "{{ aether__run_end.members }}"
  run_once: true
  register: aether__counts
  when: aether__run_end.sets_counts

- name: Look at the members and the slices
  ansible.builtin.import_tasks: read_status.yml

- name: Wait for the routes after a change
  ansible.builtin.include_tasks: wait_for_routes.yml
  when: aether__run_end.awaits_routes

# However else a run ends, a callback returns the lock.
- name: Return the cluster's lock
  ansible.builtin.import_role:
    name: pragmatica.aether.aether_lock
    tasks_from: free.yml

- name: Check that no saved state, route or subscription is lost
  ansible.builtin.fail:
    msg: "{{ aether__run_end.msg }}"
  run_once: true
  when: aether__run_end.msg is truthy

- name: Check that every slice is active
  ansible.builtin.assert:
    that: aether__run_end.has_enough_instances
    success_msg: "{{ aether__run_end.closing_lines }}"
    fail_msg: |-
      Not every slice is active:
      {% for sentence in aether__run_end.unsettled %}
      - {{ sentence }}
      {% endfor %}
      Run status, which prints the command that helps. [not_settled]
  run_once: true

- name: Delete the saved states of the hosts that have left
  ansible.builtin.include_tasks: delete_states.yml
  loop: "{{ aether__run_end.left_states | list or [''] }}"  # an empty loop is slow to skip
  loop_control: {loop_var: aether__left_host}
  run_once: true
  when: aether__run_end.left_states.get(aether__left_host, false)

- name: Note that later playbooks may remove what ran before this change
  ansible.builtin.set_fact:
    aether__verified_plan: "{{ aether__plan.plan.at }}"
  run_once: true
  when: aether__run_end.is_planned
