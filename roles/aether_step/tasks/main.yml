# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check the variables
  ansible.builtin.import_tasks: ../../aether_install/tasks/settings.yml

- name: Carry out the host's step
  ansible.builtin.import_role:
    name: pragmatica.aether.aether_roll
    tasks_from: step.yml
  vars: {aether__only_step: true}
  ignore_errors: false  # whatever your play says: no task may follow a check that has failed
  ignore_unreachable: false
  when: not aether__batch.is_serial | default(false)

# Only a plan of this very play is also verified and unlocked here.
- name: Carry out the host's step, and end the run after the last one
  ansible.builtin.include_role:
    name: pragmatica.aether.aether_roll
    rolespec_validate: false
  when: aether__batch.is_serial | default(false)

- name: Note that the host has had its step
  ansible.builtin.set_fact:
    aether__due: {}
