# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Your own tasks may have restarted it, and will do that on the next host, too.
- name: Check that a member without a step is in sync
  pragmatica.aether.aether_info:  # aether_node would end its drain
    wait_for:
      - majority
      - contains(members[?healthy].id, '{{ aether__batch.idle_member }}')
    members: "{{ aether__plan.plan.members }}"
    timeout: "{{ aether_ready_timeout | default(60, true) }}"
  when:
    - aether__batch.idle_member is truthy
    - not (aether__batch.awaits_repair or ansible_check_mode)

- name: End the run on the last host
  ansible.builtin.include_tasks: last_host.yml
  vars:
    aether__other_batches: "{{ aether__plan.plan.everyone | reject('eq', inventory_hostname) | list }}"
  when: aether__batch.is_last

- name: Note that the host is done
  ansible.builtin.set_fact:
    aether__due: {}
    aether__is_rolling: false
