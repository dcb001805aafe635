# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# aether_node makes the node's files from the inventory. Directly before the stop, it checks that the cluster survives it, and
# that this run still has the cluster's lock.
- name: Change the member and wait for sync
  pragmatica.aether.aether_node:
    name: "{{ aether__member_step.node }}"
    state: "{{ aether__node_state }}"
    step: "{{ aether__member_step }}"
    check_path: "{{ lookup('pragmatica.aether._variable', 'aether_check_path') }}"
    check_headers: "{{ lookup('pragmatica.aether._variable', 'aether_check_headers') }}"
    timeout: "{{ lookup('pragmatica.aether._variable', 'aether_ready_timeout') }}"
  register: aether__changed
