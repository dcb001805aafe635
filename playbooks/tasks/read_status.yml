# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Look at the members and the slices
  pragmatica.aether.aether_info:
    members: "{{ aether__earlier.plan.members or omit }}"
    retired: "{{ aether__earlier.plan.retired or omit }}"
    moved: "{{ aether__earlier.plan.moved | default([]) }}"
    settle_timeout: "{{ 0 if ansible_check_mode or aether__has_waited else 30 }}"  # it takes 20 s to know that an entry is old
    # As the play status asks, so that it has nothing to add.
    gather: [members, lifecycle, slices, certificate]
    keeper_port: "{{ aether_keeper_port | default(9186) if aether__asks_keepers else 0 }}"
  vars:
    aether__has_waited: "{{ aether__health.settled | default(false) and aether__drains_ended is not changed }}"
    aether__asks_keepers: "{{ aether_keeper | default(true) | bool and not ansible_check_mode }}"
  run_once: true
  register: aether__status
