# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Start the node with the founders as its peers
  ansible.builtin.command:
    argv:
      - "{{ ansible_playbook_python }}"
      - "{{ playbook_dir }}/../local_node.py"
      - "{{ local_lock }}"
      - "{{ local_folder }}"
      - -Daether.cluster.genesis_voters=app-1-1,app-2-1,app-3-1
      - -Daether.storage.defaultRoot={{ local_folder }}/storage
      - -Djava.class.path={{ inventory_dir }}/admission
      - -Dmaven.repo.local={{ inventory_dir }}/repository
      - -Dpragmatica.aether.members={{ inventory_dir }}/members
      - --node-id={{ inventory_hostname }}-1
      - --port={{ local_cluster_port }}
      - --management-port={{ local_management_port }}
      - --config={{ local_folder }}/aether.toml
      - --peers={{ local_peers | join(',') }}
  environment:
    AETHER_ADVERTISE_HOST: 127.0.0.1
    AETHER_CLUSTER_NAME: quickstart
    AETHER_CLUSTER_SECRET: "{{ local_secret }}"
    AETHER_ROLE: core
    AETHER_SIM_TIME_FACTOR: "{{ local_time_factor }}"
    CORE_MAX: "9"
  changed_when: true

- name: Wait until the node is a member in sync
  pragmatica.aether.aether_node:
    name: "{{ inventory_hostname }}"
    timeout: 300

- name: Let the client use the member
  ansible.builtin.file:
    path: "{{ local_folder }}/in_service"
    state: touch
    mode: "0644"
