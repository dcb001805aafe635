# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Let /ready answer 503
  ansible.builtin.import_tasks: note.yml
  ignore_unreachable: true  # the last task decides

- name: Run the tasks of aether_before_member
  ansible.builtin.include_role:
    name: pragmatica.aether.aether_hooks
    apply: {throttle: 1}  # hooks may edit the same file
  vars:
    aether__hook_file: "{{ aether_before_member }}"
    aether_member: "{{ aether_node_id | default(inventory_hostname) }}"
    aether_hook: before
    aether_action: stop
  when: aether_before_member | default('') is truthy

- name: Wait until the load balancer has taken the cluster out
  pragmatica.aether._aether_side:
    check: out
  when: aether__is_first_host

- name: Pause the scheduled tasks for the standby
  pragmatica.aether._aether_side:
    check: paused
  when: aether__is_first_host
