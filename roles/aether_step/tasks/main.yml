# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check the variables
  ansible.builtin.import_tasks: ../../aether_install/tasks/settings.yml

# Only a plan of this very play is also verified and unlocked here.
- name: Carry out the host's step
  ansible.builtin.import_role:
    name: pragmatica.aether.aether_roll
    rolespec_validate: false
  vars:
    aether__only_step: "{{ not aether__batch.is_serial | default(false) }}"

- name: Note that the host has had its step
  ansible.builtin.set_fact:
    aether__due: {}
