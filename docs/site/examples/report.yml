# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Report on the cluster
  hosts: aether_nodes
  gather_facts: false
  tasks:
    - name: Look at the cluster
      pragmatica.aether.aether_info:
      run_once: true
      register: cluster

    - name: Write the report
      ansible.builtin.copy:
        dest: "{{ playbook_dir }}/report.txt"
        content: |
          {{ 'Every member is healthy.' if cluster.complete else 'The cluster needs attention.' }}

          {% for row in cluster.table %}
          {{ row }}
          {% endfor %}

          {% for row in cluster.slice_table %}
          {{ row }}
          {% endfor %}
        mode: "0644"
      delegate_to: localhost
      become: false
      run_once: true
