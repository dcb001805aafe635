# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Name the old host for the next play
  ansible.builtin.add_host:
    name: "{{ aether_old_host }}"
    groups: aether__replaced
    aether__planned_on: "{{ inventory_hostname }}"
    aether__present_hosts: "{{ groups[aether__group] | reject('in', aether__host_plan.new_hosts) | list + [aether_old_host] }}"
  changed_when: false
