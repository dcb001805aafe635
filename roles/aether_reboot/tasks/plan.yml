# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Before a member stops.
- name: Find the package manager
  ansible.builtin.import_tasks: system.yml
  when: aether_upgrade_packages | bool or aether_reboot == 'if_required'

- name: Ask the system whether a reboot is required
  ansible.builtin.import_tasks: required.yml
  when: aether_reboot == 'if_required'

- name: Note whether the host needs maintenance
  ansible.builtin.set_fact:
    aether__maintenance:
      packages: "{{ aether_upgrade_packages | bool }}"
      tasks: "{{ aether_maintenance_tasks is truthy }}"
      reboot: "{{ aether_reboot }}"
      reboot_is_due: "{{ aether__reboot_is_due }}"
