# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Usually only needed at the first start on a host.
- name: Install the packages with the libraries
  ansible.builtin.include_role:
    name: pragmatica.aether.aether_install
    tasks_from: packages.yml
    apply: {ignore_errors: true}  # the cluster works without a keeper; a task below shows the error
  vars: {aether__packages: "{{ aether_keeper_packages }}"}
  when: aether__keeper_fails and aether_keeper_packages | length > 0

- name: Start the keeper again
  pragmatica.aether.aether_service:
    service: "{{ aether_keeper_service_name }}"
    state: restarted
    management_port: "{{ aether_keeper_port }}"
    timeout: 10
  register: aether__kept_again
  when: aether__keeper_fails

- name: Show why the keeper does not start
  ansible.builtin.debug:
    msg: >-
      The state of the cluster is not saved on {{ inventory_hostname }}, because the service {{ aether_keeper_service_name }} does not start:
      {{ aether__kept_again.start.lines | default([]) | last | default('see its journal') }} If you do not need it, set aether_keeper: false.
  when: not aether__kept_again.start.listening | default(true)

# The keepers would do this, too, when the play has returned the lock. Here the user sees the result.
- name: Restore the state of a cluster that has formed anew
  ansible.builtin.include_tasks: restore.yml
  when:
    - aether__forms and aether__earlier.has_states and not aether__earlier.brings_state
    - aether_keeper | bool and aether_restore == 'auto'
    - not ansible_check_mode

- name: Remove the copy of the state for a full restart
  ansible.builtin.file:
    path: "{{ aether_keeper_dir }}/full-restart"
    state: absent
  when: aether__copied

- name: Name a host without a keeper
  ansible.builtin.debug:
    msg: "{{ inventory_hostname }} is unreachable, so the state of the cluster is not saved there. Fix the host and run keeper. [lost_host]"
  when: aether__kept.unreachable | default(false)
  failed_when: not aether__earlier.is_planned  # else another play has done what it was run for
