# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Prepares aether__hook_files. A mistake in one would otherwise show when a member is stopped.
- name: Gather facts for your tasks
  ansible.builtin.setup:
  become: true
  ignore_unreachable: true  # the plan decides about such a host
  failed_when: false  # the tasks may need none

# A condition is not enough: Ansible renders delegate_to before it. A task's own tags can overrule
# the tag never.
- name: Check the syntax of your tasks
  ansible.builtin.include_tasks:
    file: "{{ aether__task_file | pragmatica.aether._absolute_path }}"
    apply: {tags: never, when: false, ignore_errors: true}
  loop: "{{ aether__hook_files }}"
  loop_control: {loop_var: aether__task_file}
