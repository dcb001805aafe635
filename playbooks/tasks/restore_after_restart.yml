# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# aether__ask: the options that reach the members of the new cluster, or of the former one.
# Sets aether__unserved to the result of the task that has failed, else to {}. No rescue can do
# that: with max_fail_percentage, a failed task with run_once ends the run all the same.
- name: Check that the members are healthy and in sync
  pragmatica.aether.aether_quorum_check:
    members: "{{ aether__ask.members }}"
    endpoints: "{{ aether__ask.endpoints | default(omit) }}"
    require: "{{ aether__require }}"
    timeout: 60
  run_once: true
  ignore_errors: true
  register: aether__formed

# In a recovery, the remaining members may not have the whole state.
- name: Restore what the hosts have saved
  ansible.builtin.include_role:
    name: pragmatica.aether.aether_keeper
    tasks_from: restore.yml
    apply: {ignore_errors: true}
  vars:
    aether__down_since: "{{ 0 if aether__choice.from_members else aether__since }}"
  when: lookup('pragmatica.aether._gate', 'restores_from_hosts')

- name: Restore the state and wait until every slice is active
  pragmatica.aether.aether_state:
    members: "{{ aether__ask.members }}"
    endpoints: "{{ aether__ask.endpoints | default(omit) }}"
    path: "{{ aether__seen.path }}"
    keep_newer: "{{ aether__choice.host is truthy }}"
    since: "{{ aether__since }}"
    overrides: "{{ lookup('pragmatica.aether._variable', 'aether_overrides') }}"
    overwrite: "{{ lookup('pragmatica.aether._variable', 'aether_state_overwrite') }}"
    timeout: "{{ lookup('pragmatica.aether._variable', 'aether_restore_timeout') }}"
    allow_starting: "{{ lookup('pragmatica.aether._variable', 'aether_allow_starting') }}"
  run_once: true
  ignore_errors: true
  register: aether__served
  when: lookup('pragmatica.aether._gate', 'restores_from_members')

- name: Note what has failed
  ansible.builtin.set_fact:
    aether__unserved: "{{ aether__results | select('failed') | first | default({}) }}"
  vars:
    aether__results: ["{{ aether__formed }}", "{{ aether__restored | default({}) }}", "{{ aether__served }}"]
