# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Also hosts without a step: the next play must have one that ends the run.
- name: Add the hosts to the group {{ aether__batch.planned.group }}
  ansible.builtin.add_host:
    name: "{{ aether__item }}"
    groups: "{{ aether__batch.planned.group }}"
  loop: "{{ aether__batch.planned.hosts }}"
  loop_control: {loop_var: aether__item}
  changed_when: false
