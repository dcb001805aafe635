# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check the hooks and the maintenance tasks
  ansible.builtin.include_role:
    name: pragmatica.aether.aether_hooks
    tasks_from: check_hook_files.yml
  vars:
    aether__hook_files: "{{ aether__task_files }}"
  when: aether__task_files | length > 0 and aether__host.active is defined

- name: Find out what the maintenance needs
  ansible.builtin.include_role:
    name: pragmatica.aether.aether_reboot
    tasks_from: plan.yml
  when: aether__reboots | default(false) and aether__host.active is defined
