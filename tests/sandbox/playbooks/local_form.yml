# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Start one node after the other
  hosts: local_nodes
  gather_facts: false
  serial: 1
  max_fail_percentage: 0
  module_defaults: &cluster
    group/pragmatica.aether.aether:
      endpoints: "{{ local_endpoints }}"
  tasks:
    - name: Start the node
      ansible.builtin.import_tasks: tasks/local_start.yml

    - name: Wait until the node is connected to the earlier ones
      pragmatica.aether.aether_node:
        name: "{{ inventory_hostname }}"
        state: connected
        earlier: "{{ groups.local_nodes | select('lt', inventory_hostname) }}"

- name: Put the members in service
  hosts: local_nodes
  gather_facts: false
  serial: 1
  max_fail_percentage: 0
  module_defaults: *cluster
  tasks:
    - name: Wait for the member
      ansible.builtin.import_tasks: tasks/local_join.yml

- name: Deploy the application
  hosts: n1
  gather_facts: false
  module_defaults: *cluster
  tasks:
    - name: Apply the blueprint
      pragmatica.aether.aether_blueprint:
        src: "{{ inventory_dir }}/shop.toml"
