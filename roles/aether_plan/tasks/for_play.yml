# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Plan the change
  ansible.builtin.import_tasks: plan.yml
  vars:
    aether__own_play: "{{ aether__batch }}"

- name: Give the plan to the hosts that have not had their turn
  ansible.builtin.set_fact:
    aether__plan: "{{ aether__plan }}"
    aether__lock_verdict: "{{ aether__lock_verdict | default({}) }}"
    aether__due: "{{ {'at': aether__plan.plan.at, 'is_serial': aether__batch.is_serial} }}"
    aether__left: {}
  delegate_to: "{{ aether__item }}"
  delegate_facts: true
  loop: "{{ aether__batch.hosts_left if aether__batch.is_serial else [inventory_hostname] }}"
  loop_control: {loop_var: aether__item}

- name: Publish the order of the plan as a group
  ansible.builtin.include_tasks: publish.yml
  when: not aether__batch.is_serial
