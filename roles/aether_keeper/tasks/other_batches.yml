# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# For the first or the last host of a serial play: the keepers of aether__other_batches.
- name: Update the keepers of the other hosts
  pragmatica.aether._aether_keeper:
    before_change: "{{ aether__before_change }}"
  delegate_to: "{{ aether__item }}"
  delegate_facts: true
  loop: "{{ aether__other_batches }}"
  loop_control: {loop_var: aether__item}
  vars: {aether__stands_in: true}
  ignore_unreachable: true  # the quorum check decides
  register: aether__keeper_visits

- name: Note what the other keepers have
  ansible.builtin.set_fact:
    aether__kept: "{{ aether__visit }}"
  delegate_to: "{{ aether__visit.aether__item }}"
  delegate_facts: true
  loop: "{{ aether__keeper_visits.results }}"
  loop_control: {loop_var: aether__visit, label: "{{ aether__visit.aether__item }}"}
