# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# These tasks run on the old host, where the cluster is that of aether__present_hosts.
- name: Gather facts for the hooks
  ansible.builtin.setup:
  failed_when: false  # they may need none
  when: aether_before_member | default('') is truthy or aether_after_member | default('') is truthy

- name: Stop the old member
  block:
    - name: Lock the old host
      pragmatica.aether._aether_lock: &lock
        state: "{{ aether__lock_state }}"  # a plain "freed" tells return_lock.py that all hosts are free
        doing: replace_node.yml
        path: "{{ aether_lock_path | default(omit) }}"
      vars: {aether__lock_state: taken}
      when: &locks aether_lock | default(true) | bool and not ansible_check_mode

    - name: Carry out the host's step
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_roll
        tasks_from: step.yml
      vars: {aether__only_step: true}

    - name: Keep the old node from starting again
      ansible.builtin.import_tasks: fence.yml
  always:
    - name: Release the lock of the old host
      pragmatica.aether._aether_lock: *lock
      vars: {aether__lock_state: freed}
      when: *locks

- name: Wait until no member is connected to the old node
  pragmatica.aether.aether_info:
    wait_for:
      - majority
      - length(members[?id == '{{ aether_replace }}'].in_views_of[]) == `0`
  when: not ansible_check_mode

# One run may make several changes.
- name: Note that the old host has no step left
  ansible.builtin.add_host:
    name: "{{ inventory_hostname }}"
    aether__planned_on: ""
    aether__present_hosts: []
  changed_when: false
