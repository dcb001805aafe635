# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Stop every node at once and start the cluster anew, for changes that cannot be made one member at a time: TLS on or off, releases that do not
# mix, a majority that is lost for good. The state is saved first and restored at the end; every slice is down in between.
# A scratch node shows first that the new release starts. If the cluster does not form, the former release and configuration come back.
# Members that leave: -e aether_remove=ID, for a dead host also -e aether_remove_dead=true. Ids that only the peer lists name: -e aether_confirm_dead=ID.
# TLS: set aether_tls, and -e aether_tls_before=false (what the nodes speak now). Tasks to run on each host while all nodes are stopped:
# -e aether_restart_hook=FILE. Interrupted, run the same command again, on any controller: it continues from the saved state.
# To patch and reboot all hosts meanwhile: -e aether_reboot=always -e aether_upgrade_packages=true.
- name: Check the inventory
  ansible.builtin.import_playbook: check_inventory.yml
  vars:
    aether_change: full_restart

- name: Check the work on the hosts
  hosts: "{{ aether_group | default('aether_nodes') }}"
  strategy: linear
  any_errors_fatal: false
  timeout: 0
  gather_facts: false
  max_fail_percentage: 0
  vars: {aether_change: full_restart}
  vars_files: vars/full_restart.yml
  tasks:
    - name: Check that aether_restart_hook is a file
      ansible.builtin.assert:
        that: aether__hook | length > 0
        fail_msg: "No changes were made. The controller has no file {{ aether_restart_hook }}. Correct aether_restart_hook. [no_hook]"
        quiet: true
      run_once: true
      when: aether__has_hook

    - name: Load the tasks of aether_restart_hook
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_hooks
        tasks_from: check_hook_files.yml
      vars:
        aether__hook_files: ["{{ aether__hook }}"]
      when: aether__has_hook

    - name: Check and announce the maintenance of the hosts
      ansible.builtin.include_tasks: tasks/announce_maintenance.yml
      when: aether__maintains or aether_upgrade_packages is defined or aether_maintenance_tasks is defined

- name: Restart all members at once
  ansible.builtin.import_playbook: change_members.yml
  vars:
    aether_change: full_restart
    aether__playbook: full_restart
