# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Ask the cluster, refuse harmful changes, and put the steps in order. No member is changed here,
# but the old node of a replaced one.
- name: Find out what the plan needs
  ansible.builtin.import_tasks: host_plan.yml

- name: Check hooks and exporters
  ansible.builtin.include_tasks: further_checks.yml
  when: "'further_checks' in aether__host_plan.parts"

- name: Prepare a full restart or a replacement
  ansible.builtin.include_tasks:
    file: "{{ 'replace' if 'fence' in aether__host_plan.parts else 'state' }}.yml"
  when: "'fence' in aether__host_plan.parts or aether_change == 'full_restart'"

- name: Plan the change
  pragmatica.aether._aether_plan_info:
    change: "{{ aether__change }}"
    differing: "{{ aether__own_play.wanted.differing | default([]) }}"
    order: "{{ aether__own_play.wanted.order | default([]) }}"
    endpoints: "{{ aether__endpoints | default(omit) }}"
    confirmed_dead: "{{ aether__host_plan.confirmed_dead }}"
    to_fence: "{{ ('fence' if ansible_check_mode else 'hand_over') in aether__host_plan.parts }}"
    trial_seconds: "{{ lookup('pragmatica.aether._variable', 'aether_trial_seconds') }}"
    phase: "{{ aether__seen.phase | default('') }}"
    key_role: "{{ 'ADMIN' if aether_change == 'full_restart' else 'OPERATOR' }}"
    on_refusal: report  # until the new hosts are checked, too
    remove: "{{ lookup('pragmatica.aether._variable', 'aether_remove') }}"
    remove_dead: "{{ lookup('pragmatica.aether._variable', 'aether_remove_dead') }}"
    purge: "{{ lookup('pragmatica.aether._variable', 'aether_purge') }}"
    replace: "{{ lookup('pragmatica.aether._variable', 'aether_replace') }}"
    since: "{{ lookup('pragmatica.aether._variable', 'aether_since') }}"
    recover: "{{ lookup('pragmatica.aether._variable', 'aether_recover') }}"
    allow_data_loss: "{{ lookup('pragmatica.aether._variable', 'aether_allow_data_loss') }}"
    allow_overload: "{{ lookup('pragmatica.aether._variable', 'aether_allow_overload') }}"
    slice_instances: "{{ lookup('pragmatica.aether._variable', 'aether_slice_instances') if aether__scales else omit }}"
  vars:
    aether__scaling_changes: [apply, start, add, remove, replace]
    aether__is_scaling_change: "{{ aether_change in aether__scaling_changes or aether_recover | bool }}"
    aether__scales: "{{ aether__is_scaling_change and aether__stage is not defined }}"
  run_once: true
  register: aether__plan

- name: Check that roles can carry out the plan
  pragmatica.aether._aether_batch:
    check: plan
    rolls: "{{ aether__for_roll is defined }}"
  register: aether__batch
  when: aether__own_play is truthy

- name: Find out what the plan means for the host
  ansible.builtin.import_tasks: host_plan.yml

- name: Check the new hosts
  ansible.builtin.include_tasks: new_hosts.yml
  when: "'check_new_hosts' in aether__host_plan.parts"

- name: Show or refuse the plan
  ansible.builtin.assert:
    that: lookup('pragmatica.aether._gate', 'accepts_plan')
    fail_msg: >-
      {{ aether__plan.msg if aether__plan.plan.refusals else '' }}
      {{ '' if aether__ready.ready | default(true) else aether__ready.msg }}
    success_msg: "{{ aether__plan.plan.summary }}"
  run_once: true
