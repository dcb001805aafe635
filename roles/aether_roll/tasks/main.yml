# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# One host's step of a plan.
- name: Build the member's step
  pragmatica.aether._aether_step:
  register: aether__built

- name: Change the member with a pause, hooks, probes, a drain or a reboot
  ansible.builtin.include_tasks: sequence.yml
  when: not aether__member_step.is_plain

- name: Change the member
  ansible.builtin.import_tasks: node.yml
  when: aether__member_step.is_plain
