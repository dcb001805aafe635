# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# With serial, the members of later batches have no facts yet. If one is unreachable, the task that
# needs its variables names them.
- name: Gather the facts that the variables use
  ansible.builtin.setup:
  delegate_to: "{{ aether__without_facts }}"
  delegate_facts: true
  loop: "{{ aether__checked.without_facts or [inventory_hostname] }}"  # delegate_to needs an item
  loop_control: {loop_var: aether__without_facts}
  when: aether__checked.without_facts is truthy
  ignore_unreachable: true
  failed_when: false

# Unlike aether__checked, this result outlasts a role that a condition skips.
- name: Check the variables with the facts, and keep notes for later roles
  pragmatica.aether._aether_role_check:
    gathered: true
  register: aether__settings
  ignore_errors: false  # whatever your play says

- name: Set variables that have another name or form now
  ansible.builtin.set_fact:
    "{{ aether__fact.name }}": "{{ aether__fact.value if 'value' in aether__fact else aether__api_keys }}"
  vars:
    aether__api_keys: "{{ hostvars[aether__fact.host].aether_api_keys | from_yaml }}"
  delegate_to: "{{ aether__fact.host }}"
  delegate_facts: true
  loop: "{{ aether__settings.new }}"
  loop_control: {loop_var: aether__fact}
  no_log: "{{ 'value' not in aether__fact | default(['value']) }}"
