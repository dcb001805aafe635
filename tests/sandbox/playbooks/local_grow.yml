# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Aether's scaling runbook with the modules, for nodes that are local processes.
# On your own hosts use the playbook add_node, which also plans, locks, resumes and rolls back.
- name: Open two seats
  hosts: app-1
  gather_facts: false
  module_defaults: &cluster
    group/pragmatica.aether.aether:
      endpoints: "{{ local_endpoints }}"
      api_key: "{{ local_key }}"
    ansible.builtin.uri:
      headers: {X-API-Key: "{{ local_key }}"}
      use_proxy: false
  tasks:
    - name: Admit the new nodes
      ansible.builtin.copy:
        dest: "{{ inventory_dir }}/members"
        content: "{{ groups.local_nodes | join('\n') }}"
        mode: "0644"

    - name: Read the version of the cluster's configuration
      ansible.builtin.uri:
        url: http://127.0.0.1:{{ local_management_port }}/api/v1/cluster/config
      register: local_config

    - name: Scale the cluster to five seats
      ansible.builtin.uri:
        url: http://127.0.0.1:{{ local_management_port }}/api/v1/cluster/scale
        method: POST
        body: '{"role": "core", "count": 5, "expectedVersion": {{ local_config.json.configVersion }}}'
        body_format: json
      changed_when: true

- name: Start both new nodes, which get their seats together
  hosts: app-4,app-5
  gather_facts: false
  max_fail_percentage: 0
  module_defaults: *cluster
  tasks:
    - name: Start the new nodes
      ansible.builtin.import_tasks: tasks/local_start.yml

- name: Scale the slices to all five members
  hosts: app-1
  gather_facts: false
  module_defaults: *cluster
  tasks:
    - name: Wait until every member is healthy
      pragmatica.aether.aether_quorum_check:
        require: complete
        timeout: 300

    - name: Scale the slices
      pragmatica.aether.aether_blueprint:
        slice_instances: 100%

    - name: Read the cluster's status
      pragmatica.aether.aether_info:
      register: local_status

    - name: Show the members
      ansible.builtin.debug:
        msg: "{{ local_status.table }}"
