# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Save the state of the source on the controller
  pragmatica.aether.aether_state:
    state: saved
    path: "{{ aether__planned.switchover.state_path }}"
    source: "{{ lookup('pragmatica.aether._variable', 'aether_state_source') }}"
    blueprint_files: "{{ lookup('pragmatica.aether._variable', 'aether_blueprint_files') }}"
    overrides: "{{ lookup('pragmatica.aether._variable', 'aether_overrides') }}"
    allow: "{{ lookup('pragmatica.aether._variable', 'aether_state_allow') }}"
  check_mode: false  # the folder is temporary, and the plan reads the JARs in it
  changed_when: false
  when: inventory_hostname == groups[aether_from][0]

- name: Count the database connections of both clusters
  pragmatica.aether.aether_database_info:
    on_errors: report
  vars:
    aether__other_hosts: "{{ groups[aether_from] }}"
  when: inventory_hostname in groups[aether_to]
  register: aether__databases

- name: Complete the plan
  pragmatica.aether._aether_switchover:
    step: plan
  run_once: true
  register: aether__planned
