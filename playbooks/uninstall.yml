# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Remove the cluster from its hosts: the services, users and files of nodes, keepers and exporters. Its applications end for good.
# The saved states stay, unless -e aether_remove_states=true. A member whose host is gone for good: -e aether_confirm_dead=ID.
# After an interruption, run the same command again.
- name: Check the inventory
  ansible.builtin.import_playbook: check_inventory.yml
  vars:
    aether__playbook: uninstall

- name: Take the cluster's lock
  hosts: "{{ aether_group | default('aether_nodes') }}"
  strategy: linear
  any_errors_fatal: false
  timeout: 0
  gather_facts: false
  max_fail_percentage: 0
  tasks:
    - name: Take the cluster's lock
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_lock
      vars:
        aether__playbook: uninstall
        aether_remove: "{{ aether_confirm_dead | default('') }}"
        aether_remove_dead: true

- name: Remove the cluster from its hosts
  hosts: "{{ aether__members + aether__watching }}"
  strategy: linear
  any_errors_fatal: false
  timeout: 0
  gather_facts: false
  become: true
  max_fail_percentage: 0
  vars:
    aether__group: "{{ aether_group | default('aether_nodes') }}"
    aether__members: "{{ groups[aether__group] | default([]) }}"
    aether__others: "{{ groups.aether_monitoring | default([]) }}"
    aether__watching: "{{ aether__others | pragmatica.aether._watching(hostvars | default({}), aether__group) }}"
  tasks:
    # The first host is a member. The others may lack the variables of the cluster.
    - name: Find the name of the cluster
      ansible.builtin.set_fact:
        aether__cluster: "{{ aether_cluster_name | default(aether_group | default('aether')) }}"
      run_once: true

    - name: Look at what the collection has put on the host
      pragmatica.aether._aether_uninstall:
        parts: [exporter, keeper, node]
        cluster_name: "{{ aether__cluster }}"
        remove_states: "{{ aether_remove_states | default(false) }}"
      check_mode: true
      changed_when: false
      ignore_unreachable: true
      register: aether__installed

    - name: Plan the removal
      ansible.builtin.set_fact:
        aether__removal: "{{ hostvars | pragmatica.aether._uninstall_plan(groups, aether__group, *aether__asked) }}"
      vars:
        aether__asked: ["{{ ansible_play_hosts_all }}", "{{ aether__cluster }}", "{{ aether_confirm_dead | default('') }}"]
      run_once: true

    - name: Show or refuse the plan
      ansible.builtin.assert:
        that: aether__removal.msg | length == 0
        fail_msg: "{{ aether__removal.msg }}"
        success_msg: "{{ aether__removal.summary }}"
      run_once: true

    - name: Remove the cluster
      when: not aether__removal.done
      block:
        - name: Ask for the name of the cluster
          ansible.builtin.include_role:
            name: pragmatica.aether.aether_plan
            tasks_from: ask.yml
            rolespec_validate: false  # check_inventory.yml has done that
          vars:
            aether__answer: "{{ aether__cluster }}"

        # It may have expired while the play waited for the answer.
        - name: Renew the cluster's lock
          ansible.builtin.include_role:
            name: pragmatica.aether.aether_lock
            tasks_from: begin.yml
          when: inventory_hostname in aether__removal.members

        - name: Stop the services, and remove their files and users
          pragmatica.aether._aether_uninstall:
            parts: "{{ aether__removal.parts[inventory_hostname] }}"
            cluster_name: "{{ aether__cluster }}"
            remove_states: "{{ aether_remove_states | default(false) }}"
          when: inventory_hostname in aether__removal.parts

        - name: Show the outcome
          ansible.builtin.debug:
            msg: The cluster {{ aether__cluster }} is removed. The playbook site forms a new, empty one.
          run_once: true
          when: not ansible_check_mode

    - name: Return the cluster's lock
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_lock
        tasks_from: free.yml
      when: inventory_hostname in aether__removal.members
