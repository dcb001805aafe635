# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# For role aether_plan: as take.yml, but the visit that takes the lock also inspects the host.
- name: Take the lock on the first host
  ansible.builtin.import_tasks: first_host.yml

- name: Lock and inspect the hosts of the play
  ansible.builtin.import_role:
    name: pragmatica.aether.aether_install
    tasks_from: host.yml
  ignore_unreachable: true
  vars:
    aether__lock_to_take: "{{ aether__lock_request if aether__lock_wanted else {} }}"
  when: aether__lock_first.held | default(true)

- name: Take the lock on the hosts outside of the play
  pragmatica.aether._aether_lock:
    doing: "{{ aether__lock_request.doing }}"
    seconds: "{{ aether__lock_request.seconds }}"
    instead_of: "{{ aether__lock_request.instead_of }}"
    leaving: "{{ aether__lock_request.leaving }}"
    path: "{{ aether__lock_request.path }}"
  become: true
  ignore_unreachable: true
  delegate_to: "{{ aether__item }}"
  loop: "{{ aether__left_out or [inventory_hostname] }}"  # the result of an empty loop has a deprecated value
  loop_control: {loop_var: aether__item}
  ignore_errors: true  # as on the first host. A host that fails does not count towards the majority
  run_once: true
  register: aether__lock_left_out
  when:
    - aether__lock_wanted and aether__lock_first.held | default(true)
    - aether__item in aether__left_out

- name: Continue only with the cluster's lock
  ansible.builtin.import_tasks: verdict.yml
  vars:
    aether__inspected: true
