# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# For the last host of role aether_roll.
- name: Install the keepers of the other hosts
  ansible.builtin.include_tasks: other_batches.yml
  vars: {aether__before_change: false}
  when: aether__other_batches is truthy

- name: Install the keeper, and restore a saved state
  ansible.builtin.import_tasks: service.yml
