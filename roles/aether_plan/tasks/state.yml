# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Before a cluster forms anew: read the members' state, and look for an interrupted run that has saved it.
- name: Refuse a downtime outside of aether_window
  ansible.builtin.fail:
    msg: >-
      No changes were made: this change stops all nodes, and it is outside of aether_window ({{ aether_window }}). Run the
      same command when the window is open, or resume now with -e aether_window=''. [window]
  run_once: true
  when:
    - aether__plan.plan.save | default(false)
    - not (hostvars | pragmatica.aether._results_of(inventory_hostname)).is_in_window

- name: Look at the state, and for an interrupted restart
  pragmatica.aether._aether_state_info:
    endpoints: "{{ aether__endpoints }}"
    directory: "{{ aether_state_dir | default('~/aether-state') }}"
    temporary: true
    cluster: "{{ aether__host_plan.cluster }}"
    source: "{{ lookup('pragmatica.aether._variable', 'aether_state_source') }}"
  run_once: true
  register: aether__seen

- name: Choose the state that the new cluster gets
  pragmatica.aether._aether_choice:
    moment: before_full_restart
  run_once: true
  register: aether__choice

- name: Show the state
  ansible.builtin.debug:
    msg: "{{ aether__seen.table + aether__choice.lines }}"
  run_once: true
  when: aether_change != 'start'

# Another controller began that restart.
- name: Fetch the state of the interrupted restart
  pragmatica.aether.aether_state:
    state: fetched
    path: "{{ aether__seen.path }}"
    copy: "{{ aether__copy }}/state.zip"
  when: aether__seen.fetch_from == inventory_hostname

# Some nodes may run with the new TLS setting already.
- name: Refuse to overwrite changes since the interrupted restart
  pragmatica.aether._aether_state_info:
    path: "{{ aether__seen.path }}"
    endpoints: "{{ item }}"
    refuse_newer: "{{ not aether_state_overwrite | default(false) | bool }}"
  loop: "{{ [aether__endpoints, omit] if aether__changes_tls else [omit] }}"
  run_once: true
  when: aether__choice.compares_cluster
