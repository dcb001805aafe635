# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The host's step of the plan. aether_node checks the quorum directly before it stops a member.
- name: Build the member's step
  ansible.builtin.import_tasks: build.yml

- name: Wait for aether_pause and aether_window
  ansible.builtin.include_tasks: wait.yml
  when: "'wait' in aether__member_step.parts"

- name: Drain and change the member, with its hooks and the load balancer
  ansible.builtin.include_tasks: sequence.yml
  when: not aether__member_step.is_plain

- name: Change a member that needs none of that
  ansible.builtin.import_tasks: node.yml
  when: aether__member_step.is_plain and 'change' in aether__member_step.parts

- name: Check the quorum after the change
  pragmatica.aether.aether_quorum_check:
    members: "{{ aether__member_step.running_after }}"
    timeout: 45
  when: "'quorum_after' in aether__member_step.parts"
