# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# For role aether_plan: a member that an earlier run left out of service returns before the next leaves.
- name: Find out what an earlier run has left of the member's step
  pragmatica.aether._aether_step:
    unfinished: true
  register: aether__built

- name: Return the member to service
  ansible.builtin.include_tasks:
    file: return.yml
    apply: {throttle: 1}  # hooks expect one member at a time
  when: aether__member_step is truthy
