# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Aether's scaling runbook with the modules, for nodes that are local processes.
# On your own hosts use the playbook add_node, which also plans, locks, resumes and rolls back.
- name: Give one node after the other the peer list of five
  hosts: n1,n4,n2,n3,n5  # the safe order while n1 leads: docs/product.md, section 2
  gather_facts: false
  serial: 1
  max_fail_percentage: 0
  module_defaults: &cluster
    group/pragmatica.aether.aether:
      endpoints: "{{ local_endpoints }}"
  vars:
    local_is_member: "{{ inventory_hostname in ['n1', 'n2', 'n3'] }}"
  tasks:
    - name: Prepare a member for its restart
      when: local_is_member
      block:
        - name: Keep the client away from the member
          ansible.builtin.file:
            path: "{{ local_folder }}/in_service"
            state: absent

        - name: Drain the member
          pragmatica.aether.aether_drain:
            name: "{{ inventory_hostname }}"
            make_room: true
            allow: [unhealthy]  # new nodes do not run yet; the majority is still checked

        - name: Check that the cluster survives losing the member
          pragmatica.aether.aether_quorum_check:
            without: ["{{ inventory_hostname }}"]
            timeout: 300

    - name: Start the node
      ansible.builtin.import_tasks: tasks/local_start.yml

    - name: Wait for the node
      ansible.builtin.import_tasks: tasks/local_join.yml

    - name: Restore the instances that the drain has taken
      pragmatica.aether.aether_drain:
        name: "{{ inventory_hostname }}"
        state: active
      when: local_is_member

    - name: Check that the cluster has its majority
      pragmatica.aether.aether_quorum_check:
        timeout: 300
      register: local_quorum

    - name: Show the step
      ansible.builtin.debug:
        msg: >-
          {{ inventory_hostname }}
          {{ local_is_member | ternary('was drained and restarted', 'has joined') }}.
          {{ local_quorum.msg }}

- name: Scale the slices to all five members
  hosts: n1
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
