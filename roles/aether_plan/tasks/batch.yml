# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# One batch of your own play. Role aether_roll begins here.
- name: Check a host for which an earlier batch has planned
  ansible.builtin.include_tasks: later_host.yml
  when: not aether__batch.needs_plan

- name: Plan for all hosts of the play
  ansible.builtin.include_tasks: for_play.yml
  when: aether__batch.needs_plan

- name: Prepare the host
  ansible.builtin.include_tasks: prepare_host.yml
  when: "'prepare_host' in aether__host_plan.parts"

- name: Close the ports to strangers
  ansible.builtin.import_tasks: firewall.yml

- name: Note that the host is prepared
  ansible.builtin.set_fact:
    aether__due: "{{ aether__due | combine({'is_prepared': true, 'settings': aether__batch.settings}) }}"
