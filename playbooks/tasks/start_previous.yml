# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Start a former member
  when: inventory_hostname == aether__starting and inventory_hostname in aether__back.steps
  block:
    - name: Start the node with its former files, and wait for sync
      pragmatica.aether.aether_node:
        name: "{{ aether__former.note.node }}"
        state: restarted
        step: "{{ aether__back.steps[inventory_hostname] }}"
        service:
          identity: "{{ aether__back.steps[inventory_hostname].identity or omit }}"
          timeout: "{{ aether_ready_timeout | default(60) }}"
        members: "{{ aether__back.connection.members }}"
        endpoints: "{{ aether__back.connection.endpoints | default(omit) }}"
      become: true
  rescue:
    - name: Go on without this member
      ansible.builtin.set_fact:
        aether__back_failure: "{{ ansible_failed_result.msg }}"
