# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Look at the host
  pragmatica.aether._aether_preflight_info:
    listen: "{{ aether_preflight_listen }}"
    askers: "{{ ansible_play_batch | length }}"
  register: aether__look
  ignore_unreachable: true  # reported as a finding

- name: Test the ports of every other host
  pragmatica.aether._aether_reach_info:
    seconds: "{{ aether_preflight_wait }}"
    me: "{{ inventory_hostname }}"
  register: aether__probed
  when: aether__look.clock is defined

- name: Sign in to the databases of the node
  pragmatica.aether.aether_database_info:
    on_errors: report
  register: aether__databases
  when: aether__look.clock is defined

- name: Judge the hosts
  ansible.builtin.import_tasks: verdict.yml
