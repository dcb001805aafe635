# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Add the spare hosts to the inventory of the cluster
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Add the spare hosts to aether_nodes
      ansible.builtin.add_host:
        name: "{{ item }}"
        groups: aether_nodes
      loop: "{{ groups['spare'] }}"
      changed_when: false
