# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Part of change_members.yml: changes the hosts that have a step in the plan, in its order.
# The play stops at the first host that fails or is unreachable. The quorum check is in the task that
# stops the node, aether_node, so that nothing slow comes between them.
- name: Change the members, one at a time
  hosts: "{{ hostvars | default({}) | pragmatica.aether.planned(aether_play | default(1), anew=false) }}"
  strategy: linear
  any_errors_fatal: false
  timeout: 0
  gather_facts: false
  become: true
  # 1, except for a new cluster of 1.0.0-rc4: its nodes wait only 75 s for each other.
  serial: "{{ hostvars | default({}) | pragmatica.aether.starts_at_once }}"
  max_fail_percentage: 0
  vars: {ansible_pipelining: true}
  tasks:
    - name: Check the quorum, and carry out the host's step
      ansible.builtin.import_role:
        name: pragmatica.aether.aether_step
        rolespec_validate: false  # check_inventory.yml has done that
