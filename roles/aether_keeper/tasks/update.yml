# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Update the keeper
  pragmatica.aether._aether_keeper:
    before_change: true
  register: aether__kept

- name: Update the keepers of the other batches
  ansible.builtin.include_tasks: other_batches.yml
  vars: {aether__before_change: true}
  when: aether__other_batches | default([]) is truthy
