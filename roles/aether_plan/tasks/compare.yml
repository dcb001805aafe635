# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Look at the hosts of the other batches
  when: aether__batch.others is truthy
  block:
    - name: Look at the other hosts
      pragmatica.aether._aether_inspect:
        cpu_seconds: "{{ aether__seconds_of_load }}"
        paths: ["/etc/systemd/system/{{ aether__keeper }}.service"]
      delegate_to: "{{ aether__item }}"
      delegate_facts: true
      loop: "{{ aether__batch.others }}"
      loop_control: {loop_var: aether__item}
      vars:
        aether__stands_in: true
        aether__given_name: "{{ lookup(aether__read, 'aether_keeper_service_name', host=aether__item, default='') }}"
        aether__keeper: "{{ aether__given_name or 'aether-keeper' }}"
      ignore_unreachable: true  # the plan names the host
      register: aether__visits

    - name: Note what the other hosts have
      ansible.builtin.set_fact:
        aether__host: "{{ aether__visit }}"
      delegate_to: "{{ aether__visit.aether__item }}"
      delegate_facts: true
      loop: "{{ aether__visits.results }}"
      loop_control: {loop_var: aether__visit, label: "{{ aether__visit.aether__item }}"}

- name: Compare the hosts with their variables
  pragmatica.aether._aether_batch:
    check: hosts
    rolls: "{{ aether__for_roll is defined }}"
  register: aether__batch
