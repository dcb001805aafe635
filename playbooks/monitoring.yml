# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Watch the cluster from the hosts of aether_monitoring, with an exporter and alert rules for Prometheus. Changes nothing on the members.
- name: Look for monitoring hosts
  hosts: localhost
  strategy: linear
  any_errors_fatal: false
  timeout: 0
  gather_facts: false
  vars: &watching
    aether__all: "{{ groups['aether_monitoring'] | default([]) }}"
    aether__watching: "{{ aether__all | pragmatica.aether._watching(hostvars | default({}), aether_group | default('')) }}"
  tasks:
    - name: Check that the inventory has a monitoring host
      ansible.builtin.assert:
        that: aether__watching | length > 0
        fail_msg: No changes were made. Put the host that runs Prometheus into the group aether_monitoring. [no_monitoring_host]
        quiet: true

    # Without check_inventory.yml, which needs members in the play: --limit may name the monitoring host alone.
    - name: Check the variables and the options of the command
      pragmatica.aether._aether_inventory_check:
        hosts: "{{ aether__watching }}"
      register: aether__inventory

    - name: Set variables that have another name or form now
      ansible.builtin.set_fact:
        "{{ item.name }}": "{{ item.value if 'value' in item else hostvars[item.host][item.name] | from_yaml }}"
      delegate_to: "{{ item.host }}"
      delegate_facts: true
      loop: "{{ aether__inventory.translated }}"
      no_log: "{{ 'value' not in item }}"

- name: Install the exporter, the alert rules and Prometheus
  hosts: "{{ aether__watching }}"
  strategy: linear
  any_errors_fatal: false
  timeout: 0
  gather_facts: false
  become: true
  vars: *watching
  roles:
    - role: pragmatica.aether.aether_monitoring
