# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Pause between two members
  ansible.builtin.pause:
    seconds: "{{ omit if aether_pause == 'key' else aether_pause }}"
  when: hostvars | pragmatica.aether.pauses(inventory_hostname, aether_play | default(1))

- name: Find out what is left
  ansible.builtin.set_fact:
    aether__left: "{{ hostvars | pragmatica.aether.steps_left(inventory_hostname, aether_play | default(1)) }}"

# Then the same command leaves out the members that have restarted already.
- name: Note when the restart began
  ansible.builtin.copy:
    content: "{{ aether__left.since }}"
    dest: "{{ aether__restart_note }}"
    mode: "0644"
  when: aether__left.since | default('') | length > 0

- name: End the changes outside of aether_window
  ansible.builtin.meta: end_play
  when: aether__left | length > 0

- name: Renew the cluster's lock
  ansible.builtin.include_role:
    name: pragmatica.aether.aether_lock
    tasks_from: keep.yml
  when: aether__earlier.lock | length > 0

- name: Start a scratch node with the new configuration
  pragmatica.aether.aether_scratch:
    step: "{{ member_step }}"
  when: aether__tries

# If the drain is refused, the member restarts without one: that does less harm than a drain that never ends.
- name: Drain the member
  pragmatica.aether.aether_drain:
    name: "{{ member_step.node }}"
    members: "{{ member_step.running }}"  # not those that have left already
    hold: false
  vars:
    aether__options: [aether_make_room, aether_drain_allow, aether_drain_timeout]
  register: aether__drained
  failed_when: aether__drained is failed and aether_drain == 'always'
  when: aether__drains

- name: Show why the drain was refused
  ansible.builtin.debug:
    msg: "{{ aether__drained.msg }} The member restarts without a drain."
  when: aether__drains and aether__drained.failure is defined
