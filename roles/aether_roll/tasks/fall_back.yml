# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The new node that was to start first is stopped again. Its host gets a step in the next play.
- name: Switch to the plan's fallback, in which a member restarts first
  ansible.builtin.set_fact:
    aether__given_up_plan: "{{ aether__plan.plan.at }}"

- name: End the step of the new node
  ansible.builtin.meta: end_host
