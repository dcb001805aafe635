# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Takes the lock, stays a while, and releases it. For test_lock.py.
- name: Hold the cluster's lock
  hosts: aether_nodes
  gather_facts: false
  tasks:
    - name: Take the cluster's lock
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_lock
      vars:
        aether_doing: inside.yml

    - name: Wait with the lock
      ansible.builtin.command:
        argv: [sh, -c, 'echo in "$0" >> "$1"; sleep "$2"; echo out "$0" >> "$1"', "{{ me }}", "{{ log }}", "{{ stay }}"]
      changed_when: false
      delegate_to: localhost
      become: false
      run_once: true

    - name: Keep the cluster's lock
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_lock
        tasks_from: keep.yml

    - name: Give the cluster's lock back
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_lock
        tasks_from: free.yml
