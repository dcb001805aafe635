# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Write what clients need into the folder aether_access_dir of the controller: the certificate of the
# cluster's CA, and a file with which Aether's CLI verifies the members and signs in.
#
# With aether_tls_own_ca, for the API of the runbook: create a private authority in that folder of the
# controller instead, or renew the certificate of the playbooks.
- name: Check the inventory
  ansible.builtin.import_playbook: check_inventory.yml
  vars:
    aether__writes: [aether_tls_own_ca, aether_access_dir]

- name: Give the controller the certificates of the cluster
  hosts: "{{ aether_group | default('aether_nodes') }}"
  strategy: linear
  any_errors_fatal: false
  timeout: 0
  gather_facts: false
  tasks:
    - name: Write what follows from the cluster's secret
      ansible.builtin.include_tasks:
        file: tasks/cluster_access.yml
        apply:
          delegate_to: localhost
          run_once: true
          vars: {ansible_become: false}  # also if the inventory sets it
      when: aether_tls_own_ca | default('') is falsy

    - name: End this play without a private authority
      ansible.builtin.meta: end_play
      when: aether_tls_own_ca | default('') is falsy

    - name: Check what the authority needs
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_tls
        tasks_from: collection.yml

    - name: Create missing keys and certificates
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_tls
        tasks_from: authority.yml
        apply:
          delegate_to: localhost
          run_once: true
          vars: {ansible_become: false}  # also if the inventory sets it

    - name: Show the variables for the inventory
      ansible.builtin.debug:
        msg:
          - >-
            In the inventory: aether_tls: true, aether_tls_own_ca: {{ aether_tls_own_ca }}, aether_ca_path: {{ aether_tls_own_ca }}/ca.pem,
            aether_client_cert: {{ aether_tls_own_ca }}/client.pem, aether_client_key: {{ aether_tls_own_ca }}/client.key
          - "Keep the folder safe: with ca.key anybody can make certificates for this cluster."
      run_once: true
