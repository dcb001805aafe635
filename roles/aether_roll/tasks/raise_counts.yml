# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The instances start while the load balancer counts its checks.
- name: Raise the instance counts, as far as the remaining drains allow
  pragmatica.aether._aether_counts:
    counts: "{{ aether__member_step.raised_counts }}"
    members: "{{ aether__member_step.running + [aether__member_step.node] }}"
  register: aether__counts_raised
  failed_when: false  # the next step has its own checks

- name: Show which slices have not reached their count
  ansible.builtin.debug:
    msg: "{{ aether__counts_raised.msg }}"
  when: aether__counts_raised.failure is defined
