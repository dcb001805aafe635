# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Part of check_inventory.yml.
# Ansible skips a play that finds no hosts, and reports success. So this play runs only when the cluster has no host.
- name: Refuse an inventory without the cluster
  hosts: "{{ [] if aether__nodes | intersect(ansible_play_hosts_all) | length > 0 else 'all:localhost' }}"
  strategy: linear
  any_errors_fatal: false
  timeout: 0
  gather_facts: false
  tags: always
  vars:
    aether__nodes: "{{ groups[aether_group | default('aether_nodes', true)] | default([]) }}"
  tasks:
    - name: Refuse an inventory without the cluster
      pragmatica.aether._aether_inventory_check:
      run_once: true
