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
    - name: Check that another start can help
      ansible.builtin.assert:
        that:
          - ansible_failed_result.needs_restart | default(false)
          - local_restarts | default(0) < 8
        fail_msg: "{{ ansible_failed_result.msg }}"
        success_msg: Restarting {{ inventory_hostname }} until it is in sync.

    - name: Count the restart
      ansible.builtin.set_fact:
        local_restarts: "{{ local_restarts | default(0) + 1 }}"

    - name: Restart the node, with less time for a write to spoil its start
      ansible.builtin.import_tasks: local_start.yml
      vars:
        local_sync_interval_ms: 20

    - name: Wait for the node again
      ansible.builtin.include_tasks: local_join.yml

- name: Let the client use the member
  ansible.builtin.file:
    path: "{{ local_folder }}/in_service"
    state: touch
    mode: "0644"
