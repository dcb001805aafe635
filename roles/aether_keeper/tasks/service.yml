# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Start or stop the keeper
  pragmatica.aether._aether_keeper:
  register: aether__kept

- name: Report a keeper that does not start, or restore the state
  ansible.builtin.include_tasks: after_start.yml
  when: aether__keeper_fails or aether__forms or aether__copied or aether__kept.unreachable | default(false)
