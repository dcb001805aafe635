# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Give the former members the data
  ansible.builtin.import_tasks: seed_founders.yml
  vars:
    aether__forming: "{{ aether__back.steps.values() | selectattr('action', 'eq', 'form') }}"
    aether__founders: "{{ aether__forming | map(attribute='node') | list }}"

- name: Start the former members, one at a time
  ansible.builtin.include_tasks: start_previous.yml
  loop: "{{ aether__back.steps | list }}"
  loop_control: {loop_var: aether__starting}

- name: Check that the former cluster has its majority
  pragmatica.aether.aether_quorum_check:
    members: "{{ aether__back.connection.members }}"
    endpoints: "{{ aether__back.connection.endpoints | default(omit) }}"
    timeout: 25
  run_once: true
  failed_when: false  # the check before the restore decides
