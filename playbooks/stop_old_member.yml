# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Part of change_members.yml: the member on aether_old_host stops like any other, once its new host is ready.
- name: Stop the member that is replaced
  hosts: "{{ (groups | default({})).get('aether__replaced', []) }}"
  strategy: linear
  any_errors_fatal: false
  timeout: 0
  gather_facts: false
  become: true
  serial: 1
  max_fail_percentage: 0
  tasks:
    - name: Stop the old member for good
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_plan
        tasks_from: stop_old_member.yml
      when: aether__planned_on is truthy
