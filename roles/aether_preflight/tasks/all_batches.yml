# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# As one_batch.yml, for a serial or free play: its first host checks all of them, one after the other.
- name: Look at the hosts
  pragmatica.aether._aether_preflight_info:
    listen: "{{ aether_preflight_listen | float * aether__hosts_to_check | length }}"
    askers: "{{ aether__hosts_to_check | length }}"
  delegate_to: "{{ aether__item }}"
  delegate_facts: true
  loop: "{{ aether__hosts_to_check }}"
  loop_control: {loop_var: aether__item}
  vars: {aether__stands_in: true}
  register: aether__checks
  ignore_unreachable: true  # reported as a finding

- name: Note what the hosts have
  ansible.builtin.set_fact:
    aether__look: "{{ aether__visit }}"
  delegate_to: "{{ aether__visit.aether__item }}"
  delegate_facts: true
  loop: "{{ aether__checks.results }}"
  loop_control: {loop_var: aether__visit, label: "{{ aether__visit.aether__item }}"}

- name: Test the ports between the hosts
  pragmatica.aether._aether_reach_info:
    seconds: "{{ aether_preflight_wait }}"
    me: "{{ aether__item }}"
  delegate_to: "{{ aether__item }}"
  delegate_facts: true
  loop: "{{ aether__hosts_to_check }}"
  loop_control: {loop_var: aether__item}
  vars: {aether__stands_in: true}
  register: aether__checks
  when: hostvars[aether__item].aether__look.clock is defined

- name: Note which ports answer
  ansible.builtin.set_fact:
    aether__probed: "{{ aether__visit }}"
  delegate_to: "{{ aether__visit.aether__item }}"
  delegate_facts: true
  loop: "{{ aether__checks.results }}"
  loop_control: {loop_var: aether__visit, label: "{{ aether__visit.aether__item }}"}

- name: Sign in to the databases of the nodes
  pragmatica.aether.aether_database_info:
    on_errors: report
  delegate_to: "{{ aether__item }}"
  delegate_facts: true
  loop: "{{ aether__hosts_to_check }}"
  loop_control: {loop_var: aether__item}
  vars: {aether__stands_in: true}
  register: aether__checks
  when: hostvars[aether__item].aether__look.clock is defined

- name: Note which databases answer
  ansible.builtin.set_fact:
    aether__databases: "{{ aether__visit }}"
  delegate_to: "{{ aether__visit.aether__item }}"
  delegate_facts: true
  loop: "{{ aether__checks.results }}"
  loop_control: {loop_var: aether__visit, label: "{{ aether__visit.aether__item }}"}

- name: Judge the hosts
  ansible.builtin.import_tasks: verdict.yml
