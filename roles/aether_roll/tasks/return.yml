# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Run the tasks of aether_after_member
  ansible.builtin.include_role:
    name: pragmatica.aether.aether_hooks
    apply: {throttle: 1}  # the nodes of a new cluster may start at once
    rolespec_validate: false
  vars:
    aether__hook_file: "{{ aether__member_step.after_hook }}"
    aether_hook: after
  when: "'after_hook' in aether__member_step.parts"

- name: Put the member back into the load balancer
  pragmatica.aether._aether_balancer:
    name: "{{ aether__member_step.node }}"
    state: in
    graceful: "{{ aether__member_step.graceful }}"
    wait: "{{ 'wait_for_traffic' in aether__member_step.parts }}"
    new: "{{ 'start_keeper' in aether__member_step.parts }}"
  when: "'enter_balancer' in aether__member_step.parts"

- name: Remove the note of the unfinished step, except what this run cannot finish
  pragmatica.aether._aether_notes:
    notes:
      - path: "{{ aether__step_note }}"
        text: "{{ aether__member_step.unfinished_at_end or omit }}"
  when: aether__member_step.unfinished_at_start != aether__member_step.unfinished_at_end
