# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# One host's step of a plan.
- name: Wait, try the configuration, or drain the member
  ansible.builtin.include_tasks: before.yml
  when: aether__waits or aether__renews_lock or aether__tries

- name: Change the member
  ansible.builtin.import_tasks: node.yml
  when: aether__is_plain

- name: Change the member with hooks, probes, a drain or a reboot
  ansible.builtin.include_tasks: sequence.yml
  when: not aether__is_plain
