# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Checks the hosts before a node starts, and shows all findings in one list. Nothing is written on the hosts.
- name: Check the variables
  ansible.builtin.import_tasks: ../../aether_install/tasks/settings.yml

- name: Check all hosts at once
  ansible.builtin.import_tasks: one_batch.yml
  when:
    - aether__checked.checks_all_hosts is not defined
    - ansible_play_batch | length == ansible_play_hosts | length

- name: Check all hosts from the first one, in a serial or free play
  ansible.builtin.include_tasks: all_batches.yml
  vars:
    aether__hosts_to_check: "{{ ansible_play_hosts | select('in', groups[aether_group | default('aether_nodes')]) | list }}"
    aether__is_serial: "{{ ansible_play_batch | length < ansible_play_hosts | length }}"
    aether__is_due: "{{ aether__hosts_to_check[:1] == [inventory_hostname] or aether__look is not defined }}"
    aether__leads_batch: "{{ aether__is_serial and aether__is_due and inventory_hostname == ansible_play_batch[0] }}"
  when: aether__checked.checks_all_hosts | default(aether__leads_batch)
