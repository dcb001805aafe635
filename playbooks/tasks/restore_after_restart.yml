# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# aether__ask: the options that reach the members of the new cluster, or of the former one.
- name: Check that the members are healthy and in sync
  pragmatica.aether.aether_quorum_check:
    members: "{{ aether__ask.members }}"
    retired: "{{ aether__ask.retired | default(omit) }}"
    endpoints: "{{ aether__ask.endpoints | default(omit) }}"
    api: "{{ aether__ask.api | default(omit) }}"
    require: "{{ aether__require }}"
    timeout: 60
  run_once: true

# In a recovery, the remaining members may not have the whole state.
- name: Restore what the hosts have saved
  ansible.builtin.include_role:
    name: pragmatica.aether.aether_keeper
    tasks_from: restore.yml
  when: aether__on_hosts | default({}) | length > 0

- name: Restore the state and wait until every slice is active
  pragmatica.aether.aether_state:
    members: "{{ aether__ask.members }}"
    retired: "{{ aether__ask.retired | default(omit) }}"
    endpoints: "{{ aether__ask.endpoints | default(omit) }}"
    api: "{{ aether__ask.api | default(omit) }}"
    path: "{{ aether__seen.path }}"
    keep_newer: "{{ aether__on_hosts | default({}) | length > 0 }}"
    since: "{{ aether__since }}"
  vars:
    aether__options: [aether_overrides, aether_state_overwrite, aether_restore_timeout]
  run_once: true
  register: aether__restored
