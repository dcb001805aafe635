# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Put everything that helps to find out what is wrong into one file on the controller, without secrets. Its page README.md begins with what looks
# wrong. Changes nothing. After a stopped play give the same options, such as -e aether_remove=ID, to see what is left to do.
- name: Refuse an inventory without the cluster
  ansible.builtin.import_playbook: require_cluster.yml

- name: Gather a support bundle
  hosts: "{{ aether_group | default('aether_nodes') }}"
  strategy: linear
  any_errors_fatal: false
  timeout: 0
  gather_facts: false
  become: true
  environment:
    TMPDIR: /dev/shm  # the modules run on a host with a full disk, too
  vars:
    ansible_pipelining: "{{ hostvars[inventory_hostname].ansible_pipelining | default(true) }}"
    ansible_control_path: none  # a connection to a host that has died since would hang
  tasks:
    - name: Check the options of the command
      pragmatica.aether._aether_inventory_check:
        hosts: "{{ ansible_play_hosts_all }}"
        only_command: true
      run_once: true
      tags: always

    - name: Look at the host
      pragmatica.aether._aether_host_info:
        java: ""  # not needed
      timeout: "{{ aether_bundle_timeout | default(120) }}"
      ignore_unreachable: true
      ignore_errors: true
      register: aether__host

    - name: Collect journal, configuration and measurements
      pragmatica.aether._aether_support_info:
        node_id: "{{ aether_node_id | default(inventory_hostname) }}"
        other_services: "{{ aether_keeper_service_name | default(aether__keeper) }}"
      vars:
        aether__keeper: aether-{{ 'green-' if aether_instance | default('') == 'green' else '' }}keeper
      timeout: "{{ aether_bundle_timeout | default(120) }}"
      ignore_unreachable: true
      ignore_errors: true
      register: aether__support
      when: aether__host.machine is defined

    - name: Ask the members and write the bundle
      pragmatica.aether._aether_support_bundle:
        cluster: "{{ aether_cluster_name | default(aether_group | default(omit)) }}"
        directory: "{{ aether_bundle_dir | default(omit) }}"
        stopped: "{{ aether__stopped | default('') }}"
        remove: "{{ lookup('pragmatica.aether._variable', 'aether_remove') }}"
        replace: "{{ lookup('pragmatica.aether._variable', 'aether_replace') }}"
      run_once: true
      register: aether__bundle

    - name: Show what looks wrong, and where the bundle is
      ansible.builtin.debug:
        msg: "{{ (aether__bundle.findings or ['Every member is healthy.']) + [aether__bundle.msg] }}"
      run_once: true
