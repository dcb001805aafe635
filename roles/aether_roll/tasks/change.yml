# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Change the member
  ansible.builtin.import_tasks: node.yml

- name: Count the probes
  ansible.builtin.set_fact:
    aether__probes: "{{ aether__probes | default([]) + [aether__changed.probes] }}"
  when: aether__changed.probes is defined
