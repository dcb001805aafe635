# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The manual of 0.15.0: the plays of write-your-own-playbook.md that README lacks.
- hosts: aether_nodes
  tasks:
    - name: Check that the cluster survives losing n2
      pragmatica.aether.aether_quorum_check: {without: [n2]}
      run_once: true

- name: Roll out a file that the nodes read at their start
  hosts: aether_nodes
  gather_facts: false
  become: true
  tasks:
    - name: Write the options of the JVM
      ansible.builtin.copy:
        content: "{{ shop_options | default('-Xss512k') }}\n"
        dest: /etc/shop-jvm.options
        mode: "0644"
      notify: Restart Aether
  handlers:
    - name: Restart Aether
      pragmatica.aether.aether_node:
        name: "{{ aether_node_id | default(inventory_hostname) }}"
        state: restarted
