# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Take the lock on the first host
  ansible.builtin.import_tasks: first_host.yml

- name: Take the lock on every host
  pragmatica.aether._aether_lock:
    doing: "{{ aether__lock_request.doing }}"
    seconds: "{{ aether__lock_request.seconds }}"
    instead_of: "{{ aether__lock_request.instead_of }}"
    leaving: "{{ aether__lock_request.leaving }}"
    path: "{{ aether__lock_request.path }}"
  become: true
  ignore_unreachable: true
  delegate_to: "{{ aether__item }}"
  loop: "{{ aether__lock_hosts }}"
  loop_control: {loop_var: aether__item}
  register: aether__lock
  when: aether__lock_wanted and aether__lock_first.held | default(true)

- name: Continue only with the cluster's lock
  ansible.builtin.import_tasks: verdict.yml
