# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Find the package manager
  ansible.builtin.include_tasks: system.yml
  when: aether_upgrade_packages | bool or aether_reboot == 'if_required'

- name: Upgrade the packages with apt
  ansible.builtin.apt:
    update_cache: true
    upgrade: dist
  when: aether_upgrade_packages | bool and not aether__uses_dnf and not ansible_check_mode

# The module dnf does not run on RHEL 8 with a supported ansible-core.
- name: Upgrade the packages with dnf
  ansible.builtin.command: dnf --assumeyes --refresh upgrade
  environment: {LC_ALL: C}
  register: aether__upgraded
  changed_when: "'Nothing to do' not in aether__upgraded.stdout"
  when: aether_upgrade_packages | bool and aether__uses_dnf and not ansible_check_mode

- name: Run the tasks of aether_maintenance_tasks
  ansible.builtin.include_tasks:
    file: "{{ aether__task_file | expanduser | realpath }}"
  loop: ["{{ aether_maintenance_tasks }}"]
  loop_control: {loop_var: aether__task_file}
  when: aether_maintenance_tasks | default('', true) | length > 0

- name: Ask the system whether a reboot is required
  ansible.builtin.import_tasks: required.yml
  when: aether_reboot == 'if_required'

- name: Reboot the host
  ansible.builtin.reboot:
    reboot_command: systemctl reboot
    reboot_timeout: "{{ aether_reboot_timeout }}"
    # A container shares the boot id of its machine, so the start time of process 1 counts, too.
    boot_time_command: cat /proc/sys/kernel/random/boot_id && cut -d ' ' -f 22 /proc/1/stat
  when: aether__reboot_is_due
