# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# On all hosts, before any member stops.
- name: Find the package manager
  ansible.builtin.import_tasks: system.yml
  when: aether_upgrade_packages | bool or aether_reboot == 'if_required'

- name: Check whether the host must and may reboot
  ansible.builtin.import_tasks: required.yml
  when: aether_reboot != 'never'

- name: Refresh the package lists, and check for updates
  pragmatica.aether._aether_patching:
    manager: "{{ aether__package_manager }}"
    releasever: "{{ aether_dnf_releasever }}"
  register: aether__updates
  when: aether_upgrade_packages | bool

- name: Note whether the host needs maintenance
  ansible.builtin.set_fact:
    aether__maintenance:
      packages: "{{ aether__updates.has_updates | default(false) }}"
      tasks: "{{ aether_maintenance_tasks is truthy }}"
      reboot: "{{ aether_reboot }}"
      reboot_is_due: "{{ aether__reboot_is_due }}"

- name: Refuse to reboot the controller
  ansible.builtin.fail:
    msg: >-
      No changes were made. This playbook runs on {{ inventory_hostname }}, and would end if that host
      rebooted. Run it on another machine, or set aether_reboot to never for that host.
      [reboots_controller]
  when:
    - aether_reboot != 'never' and aether__reboot_check.runs_controller
    - aether__reboot_is_due or aether__maintenance.packages or aether__maintenance.tasks
