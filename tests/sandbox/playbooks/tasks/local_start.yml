# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Start or restart the node with the inventory's peer list
  ansible.builtin.command:
    argv:
      - "{{ ansible_playbook_python }}"
      - "{{ playbook_dir }}/../local_node.py"
      - "{{ local_lock }}"
      - "{{ local_folder }}"
      - --node-id={{ inventory_hostname }}
      - --port={{ local_cluster_port }}
      - --management-port={{ local_management_port }}
      - --config={{ local_folder }}/aether.toml
      - --peers={{ local_peers | join(',') }}
  environment:
    AETHER_SIM_FORMATION: ok
    AETHER_SIM_TIME_FACTOR: "{{ local_time_factor }}"
    AETHER_SIM_CPU: "0.1"  # the load of this machine is not that of a node
    SIMNODE_LOCAL: "{{ inventory_dir }}/repository"
    SYNC_RETRY_INTERVAL_MS: "{{ local_sync_interval_ms | default(300) }}"
  changed_when: true
