# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Wait for aether_pause
  ansible.builtin.include_tasks: pause.yml
  when: hostvars | pragmatica.aether._pauses(inventory_hostname, aether__member_step.play)

- name: Find out what is left
  ansible.builtin.set_fact:
    aether__left: "{{ hostvars | pragmatica.aether._steps_left(inventory_hostname, aether__member_step.play) }}"

# Then the same command leaves out the members that have restarted already.
- name: Note when the restart began
  ansible.builtin.copy:
    content: "{{ aether__left.since }}"
    dest: "{{ aether__restart_note }}"
    mode: "0644"
  when: aether__left.since | default('') | length > 0

- name: End the changes outside of aether_window
  ansible.builtin.meta: end_play
  when: aether__left | length > 0 and aether__only_step | default(false)

# Your play goes on: its post_tasks may undo what its pre_tasks have done.
- name: Drop the step outside of aether_window
  ansible.builtin.include_tasks: build.yml
  when: aether__left | length > 0
