# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The instances start while the load balancer counts its checks.
- name: Let the member's health check succeed
  pragmatica.aether._aether_balancer:
    name: "{{ aether__member_step.node }}"
    state: in
    graceful: "{{ aether__member_step.graceful }}"
    wait: false
  when: aether__member_step.returns_after_restart

- name: Restore the instance counts that a drain has lowered
  pragmatica.aether.aether_drain:
    state: settled
    members: "{{ aether__member_step.restores_counts_among }}"
  register: aether__counts_restored
  failed_when: false  # the next step has its own checks

- name: Show why the instance counts stay lowered
  ansible.builtin.debug:
    msg: "{{ aether__counts_restored.msg }} The playbook tries that again later."
  when: aether__counts_restored.failure is defined
