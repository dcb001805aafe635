# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Form a cluster, and deploy the application
  hosts: local_nodes
  gather_facts: false
  max_fail_percentage: 0
  module_defaults:
    group/pragmatica.aether.aether:
      endpoints: "{{ local_endpoints }}"
      api_key: "{{ local_key }}"
  tasks:
    - name: Start the founders
      ansible.builtin.import_tasks: tasks/local_start.yml

    - name: Apply the blueprint
      pragmatica.aether.aether_blueprint:
        src: "{{ inventory_dir }}/shop.toml"
      run_once: true
