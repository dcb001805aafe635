# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check the members after your tasks on the previous host
  ansible.builtin.include_tasks: healthy.yml
  vars:
    aether__demand: "{{ aether__batch.before }}"
  when: aether__batch.before.healthy is truthy and not ansible_check_mode

- name: Plan on the first host, and prepare each
  ansible.builtin.include_role:
    name: pragmatica.aether.aether_plan
    tasks_from: batch.yml
  vars:
    aether_change: "{{ aether__batch.requested | default('apply') }}"  # later hosts have no batch yet
    aether__for_roll: true
  when: aether__batch.needs_preparation

- name: Check that the play follows the plan
  pragmatica.aether._aether_batch:
    check: step
    rolls: true
  register: aether__batch

- name: Carry out the host's step
  ansible.builtin.include_tasks: step.yml
  when: aether__batch.planned.has_step

- name: Find out what the host's step has left
  pragmatica.aether._aether_batch:
    check: end
    rolls: true
  register: aether__batch
