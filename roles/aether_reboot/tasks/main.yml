# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check the variables
  ansible.builtin.import_tasks: ../../aether_install/tasks/settings.yml

- name: Find the package manager
  ansible.builtin.include_tasks: system.yml
  when: aether_upgrade_packages | bool or aether_reboot == 'if_required'

- name: Check for running members before the patches
  ansible.builtin.include_tasks: running.yml
  when: aether__node_is_stopped is not defined and aether_reboot == 'always'

- name: Check the host's identity before the patches
  ansible.builtin.import_tasks: look.yml
  when: aether__node_is_stopped is not defined and aether_reboot != 'always'

- name: Patch the host
  when: aether_upgrade_packages | bool and not ansible_check_mode
  block:
    - name: Upgrade the packages
      pragmatica.aether._aether_patching:
        manager: "{{ aether__package_manager }}"
        releasever: "{{ aether_dnf_releasever }}"
        state: upgraded
        refresh: "{{ aether__fetched_updates.has_updates is not defined }}"
  always:
    - name: Find Python and Java again
      ansible.builtin.include_tasks: runtimes.yml

- name: Maintain the host
  when: aether_maintenance_tasks is truthy
  block:
    - name: Run the tasks of aether_maintenance_tasks
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_hooks
        rolespec_validate: false
      vars:
        aether__hook_file: "{{ aether_maintenance_tasks }}"
  always:
    - name: Find Python and Java again
      ansible.builtin.include_tasks: runtimes.yml

- name: Ask the system whether a reboot is required
  ansible.builtin.import_tasks: required.yml
  when: aether_reboot == 'if_required'

- name: Check for running members whose hosts require a reboot
  ansible.builtin.include_tasks: running.yml
  when: aether__node_is_stopped is not defined and aether_reboot == 'if_required' and aether__reboot_is_due

- name: Stop a running member, if the cluster survives that
  pragmatica.aether.aether_node:
    name: "{{ aether_node_id | default(inventory_hostname) }}"
    state: stopped
  when: lookup('pragmatica.aether._gate', 'stops_for_reboot')

- name: Reboot the host
  ansible.builtin.reboot:
    reboot_command: systemctl reboot
    reboot_timeout: "{{ aether_reboot_timeout }}"
    # A container shares the boot id of its machine, so the start time of process 1 counts, too.
    boot_time_command: cat /proc/sys/kernel/random/boot_id && cut -d ' ' -f 22 /proc/1/stat
  when: aether__reboot_is_due

# Some systems apply their updates while they boot.
- name: Find Python and Java again
  ansible.builtin.include_tasks: runtimes.yml
  when: aether__reboot_is_due

- name: Bring back the member that ran
  when: aether__runs_in | default('') is truthy
  block:
    - name: Start the member and wait for sync
      pragmatica.aether.aether_node:
        name: "{{ aether_node_id | default(inventory_hostname) }}"
        state: started
      when: not ansible_check_mode

    - name: Note that the member is back
      ansible.builtin.set_fact:
        aether__runs_in: ""
