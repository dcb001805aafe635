# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# A node that runs is stopped and started by several tasks, and no turn lasts that long.
- name: Ask whether the node runs
  ansible.builtin.import_tasks: look.yml

- name: Note the cluster of a node that runs
  ansible.builtin.set_fact:
    aether__runs_in: "{{ aether_group | default('aether_nodes') if aether__before_reboot.active else '' }}"

- name: Refuse to reboot several running members at once
  ansible.builtin.fail:
    msg: >-
      {{ inventory_hostname }} does not reboot. This play would reboot several running members at once.
      Set serial: 1 in it, or run the playbook rolling_reboot. [not_serial]
  vars:
    aether__clusters: "{{ ansible_play_batch | map('extract', hostvars) | map(attribute='aether__runs_in', default='') }}"
  when:
    - aether__runs_in is truthy
    - aether__clusters | select('eq', aether__runs_in) | length > 1
