# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Repair lost routes, and remove extra instances
  pragmatica.aether.aether_routes:
    members: "{{ aether__run_end.members or omit }}"
    retired: "{{ aether__run_end.retired or omit }}"
  run_once: true
  register: aether__routes

- name: Show what was repaired
  ansible.builtin.debug:
    msg: "{{ aether__routes.msg }}"
  run_once: true

- name: Look at the members and the slices again
  ansible.builtin.import_tasks: read_status.yml
