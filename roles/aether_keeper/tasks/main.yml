# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# A keeper restarts its node. A plan has looked already.
- name: Refuse a node that the collection has not installed
  pragmatica.aether.aether_host_info:
    refuse_foreign: true
  vars: {aether__if_reachable: true}
  register: aether__keeper_look
  when:
    - aether__earlier.inspected | length == 0
    - aether__keeper_wanted

- name: Start or stop the keeper
  pragmatica.aether.aether_service:
    service: "{{ aether_keeper_service_name }}"
    state: "{{ 'started' if aether__keeper_wanted else 'stopped' }}"
    restart_on_change: true  # by itself it would restart later, while the play asks it
    enabled: "{{ aether__keeper_wanted }}"
    files: "{{ aether__keeper_files if aether__keeper_wanted else [] }}"
    absent: "{{ [aether__stale_mark] if aether__keeper_wanted and aether__earlier.is_planned else [] }}"
    purge: "{{ aether__keeper_leaves }}"
    management_port: "{{ aether_keeper_port }}"
    timeout: 20
    settle: 0
  register: aether__kept
  when: aether__keeper_wanted or aether__keeper_leaves or aether__earlier.may_have_keeper

- name: Report a keeper that does not start, or restore the state
  ansible.builtin.include_tasks: after_start.yml
  when: aether__keeper_fails or aether__forms or aether__copied or aether__kept.unreachable | default(false)
