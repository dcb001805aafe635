# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Part of change_members.yml: one stage of a change in which hosts have several steps.
- name: Change the members, one at a time
  hosts: "{{ hostvars | default({}) | pragmatica.aether.planned(aether_play | default(1), anew=false) }}"
  strategy: linear
  any_errors_fatal: false
  timeout: 0
  gather_facts: false
  become: true
  serial: 1
  max_fail_percentage: 0
  vars:
    ansible_pipelining: "{{ hostvars[inventory_hostname].ansible_pipelining | default(true) }}"
  tasks:
    - name: Check the quorum, and carry out the host's step
      ansible.builtin.include_role:  # few runs get here, and each import is read at the start
        name: pragmatica.aether.aether_roll
        tasks_from: step.yml
      vars: {aether__only_step: true}
