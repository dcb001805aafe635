# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Runs none of them. A mistake in a file would otherwise show when a member is stopped.
- name: Load the hooks and the maintenance tasks
  ansible.builtin.include_tasks:
    file: "{{ item | expanduser | realpath }}"
    apply: {when: false}
  loop: "{{ aether__task_files }}"

- name: Find out what the maintenance needs
  ansible.builtin.include_role:
    name: pragmatica.aether.aether_reboot
    tasks_from: plan.yml
  when: aether__reboots | default(false) and aether__host.active is defined
