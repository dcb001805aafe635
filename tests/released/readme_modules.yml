# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# README of 0.15.0: the play with the modules.
- name: Drain n2 and put it back on duty
  hosts: n2
  tasks:
    - name: Wait until n2 is in sync
      pragmatica.aether.aether_node: {name: n2, state: present}
    - name: Check that the cluster survives losing n2
      pragmatica.aether.aether_quorum_check: {without: [n2]}
    - name: Scale a deployed slice
      pragmatica.aether.aether_blueprint: {artifact: "{{ slice }}", instances: 2}
      when: slice is defined
    - name: Drain n2
      pragmatica.aether.aether_drain: {name: n2, make_room: true}
    - name: Read the cluster's status
      pragmatica.aether.aether_info:
      register: aether
    - name: Show where the slices run now
      ansible.builtin.debug: {msg: "{{ aether.slice_table }}"}
    - name: Put n2 back on duty
      pragmatica.aether.aether_drain: {name: n2, state: active}
