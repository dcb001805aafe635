# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# They may have passwords. Most members have each of them, or a later one.
- name: Find the saved states on {{ aether__left_host }}
  ansible.builtin.find:
    paths: "{{ lookup(aether__read, 'aether_keeper_dir', host=aether__left_host, default=aether__usual_dir) }}"
    patterns: "{{ aether__run_end.saved_patterns }}"
    file_type: any
  vars:
    aether__read: pragmatica.aether._variable
    aether__usual_dir: /var/lib/aether-state
  become: true
  delegate_to: "{{ aether__left_host }}"
  run_once: true
  register: aether__left_states

- name: Delete the saved states on {{ aether__left_host }}
  ansible.builtin.file:
    path: "{{ aether__item }}"
    state: absent
  loop: "{{ aether__left_states.files | map(attribute='path') | sort }}"
  loop_control: {loop_var: aether__item}
  become: true
  delegate_to: "{{ aether__left_host }}"
  run_once: true
