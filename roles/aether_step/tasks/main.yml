# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# One host's step of a plan.
- name: Wait, try the configuration, or drain the member
  ansible.builtin.include_tasks: before.yml
  when: aether__waits or aether__renews_lock or aether__tries or aether__drains

# aether_node makes the node's files from the inventory. Directly before the stop, it checks that the cluster survives it, and
# that this run still has the cluster's lock.
- name: Change the member and wait for sync
  pragmatica.aether.aether_node:
    name: "{{ member_step.node }}"
    state: "{{ {'join': 'started', 'stop': 'stopped'}[member_step.action] | default('restarted') }}"
    step: "{{ member_step | combine({'lost': ansible_play_hosts_all | difference(ansible_play_hosts)}) }}"
  vars:
    aether__options: [aether_sync_attempts, aether_check_path, aether_check_headers, aether_ready_timeout]

- name: Remove the note that a restart goes on with this member
  ansible.builtin.file:
    path: "{{ aether__restart_note }}"
    state: absent
  when: aether__earlier.restart_since | length > 0
