# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Judge the messages of the application
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Check that each acknowledged message has arrived
      ansible.builtin.command:
        argv:
          - "{{ ansible_playbook_python }}"
          - "{{ playbook_dir }}/../../tests/sandbox/messages.py"
          - check
          - "{{ molecule_ephemeral_directory }}/messages.log"
          - cart
      changed_when: false
