# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# For a play without a plan: restarts the member as it is, with its hooks and the load balancer.
- name: Build the member's restart
  pragmatica.aether._aether_step:
    restart: true
  register: aether__built

- name: Check the hooks
  ansible.builtin.include_role:
    name: pragmatica.aether.aether_hooks
    tasks_from: check_hook_files.yml
  vars:
    aether__hook_files: "{{ [aether__member_step.before_hook, aether__member_step.after_hook] | select }}"
  when: aether__member_step.has_hooks

- name: Restart the member
  ansible.builtin.include_tasks: sequence.yml
