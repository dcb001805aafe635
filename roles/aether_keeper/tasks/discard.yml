# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Marks the states that _aether_choice has named. Their keeper must be able to delete the mark.
- name: Look for the owner of the discarded states
  ansible.builtin.stat:
    path: "{{ item }}"
  loop: "{{ aether__choice.discards[inventory_hostname] }}"
  become: true
  register: aether__discarded

- name: Mark the saved states as discarded
  ansible.builtin.file:
    path: "{{ item.stat.path }}/discarded"
    state: directory
    owner: "{{ item.stat.uid }}"
    group: "{{ item.stat.gid }}"
    mode: "0700"
    follow: false
  loop: "{{ aether__discarded.results }}"
  loop_control: {label: "{{ item.item }}"}
  become: true
