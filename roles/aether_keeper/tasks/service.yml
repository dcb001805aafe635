# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# A keeper restarts its node. The next task compares its id. A plan has looked already.
- name: Refuse a node that the collection has not installed
  pragmatica.aether._aether_host_info:
    refuse_foreign: "{{ aether_keeper | bool }}"
  vars: {aether__if_reachable: true}
  register: aether__keeper_look
  when: aether__earlier.inspected | length == 0

- name: Start or stop the keeper
  pragmatica.aether._aether_keeper:
  register: aether__kept

- name: Report a keeper that does not start, or restore the state
  ansible.builtin.include_tasks: after_start.yml
  when: aether__keeper_fails or aether__has_state_work or aether__kept.unreachable | default(false)
