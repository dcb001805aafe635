# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# On a host with systemd, aether_node does this by itself, with state: restarted.
- name: Get the node in sync
  block:
    - name: Wait until the node is a member in sync
      pragmatica.aether.aether_node:
        name: "{{ inventory_hostname }}"
  rescue:
    - name: Check that a restart can help
      ansible.builtin.assert:
        that: ansible_failed_result.needs_restart | default(false)
        fail_msg: "{{ ansible_failed_result.msg }}"

    - name: Restart the node that came up out of sync
      ansible.builtin.import_tasks: local_start.yml

    - name: Wait until the restarted node is in sync
      pragmatica.aether.aether_node:
        name: "{{ inventory_hostname }}"

- name: Let the client use the member
  ansible.builtin.file:
    path: "{{ local_folder }}/in_service"
    state: touch
    mode: "0644"
