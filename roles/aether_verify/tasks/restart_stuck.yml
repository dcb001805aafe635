# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Announce the restart
  ansible.builtin.debug:
    msg: "Only a restart helps {{ aether__run_end.stuck | join(', ') }}."
  run_once: true
  when: aether__run_end.stuck is truthy

- name: Restart the member
  pragmatica.aether.aether_node:
    name: "{{ aether_node_id | default(inventory_hostname) }}"
    state: restarted
  become: true
  throttle: 1
  when: aether_node_id | default(inventory_hostname) in aether__run_end.stuck

- name: Restart members of the other batches
  pragmatica.aether.aether_node:
    name: "{{ aether__item.id }}"
    state: restarted
  delegate_to: "{{ aether__item.host }}"
  become: true
  loop: "{{ hostvars | pragmatica.aether.members(groups[aether_group | default('aether_nodes')]) }}"
  loop_control: {loop_var: aether__item, label: "{{ aether__item.id }}"}
  vars: {aether__stands_in: true}
  when:
    - aether__item.id in aether__run_end.stuck
    - aether__item.host in aether__other_batches | default([])

- name: Find out whether another restart may follow
  ansible.builtin.import_tasks: run_end.yml

- name: Wait until the cluster is complete
  ansible.builtin.import_tasks: complete.yml
  when: aether__run_end.stuck is truthy

- name: Find further members that only a restart helps
  ansible.builtin.import_tasks: run_end.yml
