# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# A keeper of an earlier version ignores the maintenance mark, and may have a key or a port that is about to go.
- name: Update the keepers before the first member stops
  ansible.builtin.include_role:
    name: pragmatica.aether.aether_keeper
    tasks_from: update.yml
  vars:
    aether__other_batches: "{{ aether__own_play.others | default([]) }}"
  when: "'update_keeper' in aether__host_plan.parts"

- name: Finish the step that an earlier run began
  ansible.builtin.include_role:
    name: pragmatica.aether.aether_roll
    tasks_from: finish.yml
  when: "'finish_step' in aether__host_plan.parts"
