# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: List five members
  ansible.builtin.import_playbook: five_members.yml

- name: Drain the members that leave, as the runbook says
  hosts: spare
  serial: 1
  gather_facts: false
  tasks:
    - name: Drain the member
      pragmatica.aether.aether_drain:
        name: "{{ inventory_hostname }}"
        make_room: true

- name: Shrink to three members
  ansible.builtin.import_playbook: ../../playbooks/remove_node.yml
  vars:
    aether_remove: [n5, n4]

- name: Check that no message is lost
  ansible.builtin.import_playbook: messages.yml
