# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Try with three nodes of the inventory's JAR on one host whether it does what the plays rely on. Touches no member and no database, and leaves
# nothing on the host. That is the first one of the cluster, or any host of the inventory that --limit names.
- name: Rehearse with the JAR of the inventory
  hosts: "{{ aether__nodes + ['all'] if groups['all'] | length > 0 else 'localhost' }}"
  strategy: linear
  any_errors_fatal: false
  timeout: 0
  gather_facts: false
  vars:
    aether__nodes: "{{ groups[aether_group | default('aether_nodes', true)] | default([]) }}"
  tasks:
    - name: Check the options of the command
      pragmatica.aether._aether_inventory_check:
        hosts: "{{ ansible_play_hosts_all[:1] }}"
        only_command: true
      run_once: true
      tags: always

    - name: Refuse to choose among hosts that are no members
      ansible.builtin.fail:
        msg: The cluster has no host here. Name the one for the rehearsal with --limit HOST. [no_hosts]
      run_once: true
      when: inventory_hostname not in aether__nodes and ansible_play_hosts_all | length > 1

    - name: Leave the other hosts alone
      ansible.builtin.meta: end_host
      when: inventory_hostname != ansible_play_hosts_all[0]

    - name: Rehearse on this host
      ansible.builtin.import_role:
        name: pragmatica.aether.aether_install
        tasks_from: rehearse.yml
