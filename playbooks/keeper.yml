# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Keep the cluster's state on the disks of its hosts, and put it back after all nodes have stopped. Does not touch the nodes.
# The plays that change members include this one. To do without keepers, set aether_keeper to false.
- name: Check the inventory
  ansible.builtin.import_playbook: check_inventory.yml
  vars:
    aether__new_hosts: true
    aether__ends_change: true

- name: Keep the cluster's state on the hosts
  hosts: "{{ [] if aether__postponed else aether__hosts | default(aether__nodes) }}"
  strategy: linear
  any_errors_fatal: false
  timeout: 0
  gather_facts: false
  become: true
  ignore_unreachable: true  # continue on the other hosts
  vars:
    ansible_pipelining: "{{ hostvars[inventory_hostname].ansible_pipelining | default(true) }}"
    aether__nodes: "{{ aether_group | default('aether_nodes') }}"
    aether__postponed: "{{ hostvars | default({}) | pragmatica.aether._steps_left(group=aether__nodes) }}"
  tasks:
    - name: Install and start the keeper
      ansible.builtin.import_role:
        name: pragmatica.aether.aether_keeper
        tasks_from: service.yml  # check_inventory.yml has checked the variables

    - name: Say what has changed
      ansible.builtin.debug:
        msg: "The keeper of {{ inventory_hostname }} {{ 'is now' if aether__kept is changed else 'was already' }} as the inventory says."
      when:
        - aether_change is not defined  # such a playbook ends with its own summary
        - aether__kept is reachable
        - aether__kept.start.listening | default(true)
