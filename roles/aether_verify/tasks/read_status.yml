# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Look at the members and the slices
  pragmatica.aether.aether_info:
    members: "{{ aether__run_end.members or omit }}"
    settle_timeout: "{{ aether__run_end.status_timeout }}"
    # As the play status asks, so that it has nothing to add.
    gather: [members, lifecycle, slices, certificate]
    keeper_port: "{{ aether__run_end.keeper_port }}"
  run_once: true
  register: aether__status

- name: Judge the status
  ansible.builtin.import_tasks: run_end.yml
