# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Runs aether__hook_file. Keep this folder small: an include_tasks in that file looks here first.
- name: Run your tasks as root, except on the controller
  become: "{{ not lookup('pragmatica.aether._on_controller') }}"  # rendered for each task
  block:
    # Without the loop, ansible-core 2.18 fails at an import_tasks in the file.
    - name: Run your tasks
      ansible.builtin.include_tasks:
        file: "{{ aether__task_file | pragmatica.aether._absolute_path }}"
      loop: ["{{ aether__hook_file }}"]
      loop_control: {loop_var: aether__task_file}

- name: Run the handlers that your tasks have notified
  ansible.builtin.meta: flush_handlers
