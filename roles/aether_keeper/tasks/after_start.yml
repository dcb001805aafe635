# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Show why the keeper does not start
  ansible.builtin.debug:
    msg: >-
      The state of the cluster is not saved on {{ inventory_hostname }}, because the service {{ aether_keeper_service_name }} does not start:
      {{ aether__kept.start.lines | default([]) | last | default('see its journal') }} If you do not need it, set aether_keeper: false.
  when: aether__keeper_fails

# The keepers would do this, too, when the play has returned the lock. Here the user sees the result.
- name: Choose the saved state for a cluster that has started empty
  pragmatica.aether._aether_choice:
    moment: after_start
  run_once: true
  register: aether__choice

- name: Restore the chosen state
  ansible.builtin.include_tasks: restore.yml
  when: aether__choice.host is truthy

- name: Remove the copy of the state for a full restart
  ansible.builtin.file:
    path: "{{ aether_keeper_dir }}/full-restart"
    state: absent
  when: aether__copied

- name: Name a host without a keeper
  ansible.builtin.debug:
    msg: "{{ inventory_hostname }} is unreachable, so the state of the cluster is not saved there. Fix the host and run keeper. [lost_host]"
  when:
    - aether__kept.unreachable | default(false)
    - inventory_hostname in aether__keeper_members | map(attribute='host')
  failed_when: not aether__earlier.is_planned  # else another play has done what it was run for
