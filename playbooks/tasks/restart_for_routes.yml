# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Restart a member, so that the others learn its routes again
  when: aether__to_restart is truthy
  block:
    - name: Announce the restart
      ansible.builtin.debug:
        msg: "No further instance can go without losing routes. {{ aether__to_restart }} restarts first."
      run_once: true

    - name: Renew the cluster's lock
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_lock
        tasks_from: keep.yml

    - name: Restart the member
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_roll
        tasks_from: restart.yml
        apply: {become: true}
      when: aether_node_id | default(inventory_hostname) == aether__to_restart

    - name: Stop if a host has failed
      ansible.builtin.fail:
        msg: "{{ aether__failed_hosts | join(', ') }} failed or is unreachable. No further member restarts. [lost_host]"
      vars:
        aether__failed_hosts: "{{ ansible_play_hosts_all | difference(ansible_play_hosts) }}"
      run_once: true
      when: aether__failed_hosts | length > 0

    - name: Continue to scale
      ansible.builtin.include_tasks: scale.yml
