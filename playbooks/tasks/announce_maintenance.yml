# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The inventory may have these variables for rolling_reboot.
- name: Say that the hosts are not patched
  ansible.builtin.debug:
    msg: The hosts are not patched in this run. Only full_restart with aether_reboot does that.
  run_once: true
  when: not aether__maintains

- name: Check the maintenance before any node stops
  when: aether__maintains
  block:
    # The plan decides about a host that is unreachable.
    - name: Connect to the host
      ansible.builtin.ping:
      ignore_unreachable: true
      register: aether__pinged

    - name: Check the host, and download its updates
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_reboot
        tasks_from: "{{ item }}"
        apply: {become: true}
      loop: [plan.yml, prepare.yml]
      when: aether__pinged is reachable

    - name: Load the tasks of aether_maintenance_tasks
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_hooks
        tasks_from: check_hook_files.yml
      vars:
        aether__hook_files: ["{{ aether_maintenance_tasks }}"]
      when: aether_maintenance_tasks | default('', true) | length > 0

    - name: Announce the longer downtime
      ansible.builtin.debug:
        msg: >-
          All hosts are maintained while their nodes are stopped (upgrade of packages:
          {{ aether_upgrade_packages | default(false) | bool | ternary('yes', 'no') }}, reboot:
          {{ aether_reboot }}). The downtime lasts until the slowest host is back.
      run_once: true
