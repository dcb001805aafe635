# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Find out what the host's step has left
  pragmatica.aether._aether_batch:
    check: end
    rolls: true
  register: aether__batch

- name: Check the members before your next tasks
  ansible.builtin.import_tasks: healthy.yml
  vars:
    aether__demand: "{{ aether__batch.after }}"
  when: aether__batch.checks_members and not ansible_check_mode

- name: End the run on the last host
  ansible.builtin.include_tasks: last_host.yml
  vars:
    aether__other_batches: "{{ aether__plan.plan.everyone | reject('eq', inventory_hostname) | list }}"
  when: aether__batch.is_last

- name: Note that the host is done
  ansible.builtin.set_fact:
    aether__due: {}
    aether__is_rolling: false
