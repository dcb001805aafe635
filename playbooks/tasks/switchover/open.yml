# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Let /ready answer 200
  ansible.builtin.import_tasks: note.yml
  ignore_unreachable: true  # the last task decides

- name: Run the tasks of aether_after_member
  ansible.builtin.include_role:
    name: pragmatica.aether.aether_hooks
    apply: {throttle: 1}  # hooks may edit the same file
  vars:
    aether__hook_file: "{{ aether_after_member }}"
    aether_member: "{{ aether_node_id | default(inventory_hostname) }}"
    aether_hook: after
    aether_action: start
  when: aether_after_member | default('') is truthy

- name: Resume the scheduled tasks that the standby has paused
  pragmatica.aether._aether_side:
    check: resumed
  when: aether__is_first_host

- name: Wait until the load balancer uses the cluster
  pragmatica.aether._aether_side:
    check: admitted
  when: aether__is_first_host
