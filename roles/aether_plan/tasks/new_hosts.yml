# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Let the new hosts through the packet filters for the test of the network
  pragmatica.aether._aether_firewall:
    phase: before_probes
  run_once: true

- name: Check the new hosts
  ansible.builtin.include_role:
    name: pragmatica.aether.aether_preflight
    tasks_from: "{{ 'all_batches' if aether__own_play.others | default([]) else 'one_batch' }}.yml"
    rolespec_validate: false  # check_inventory.yml has done that
  vars:
    aether__hosts_to_check: "{{ aether__own_play.hosts | default([]) }}"
    aether_preflight_stop: false
    aether_preflight_key_role: VIEWER  # the plan has checked the key already
    aether_leaving: "{{ [aether_replace] | select | difference(aether__plan.plan.members | default([])) }}"
