# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Renew the cluster's lock
  ansible.builtin.import_role:
    name: pragmatica.aether.aether_lock
    tasks_from: begin.yml

- name: Lower the instance counts before the first step
  pragmatica.aether._aether_counts:
    slice_instances: "{{ aether__plan.plan.slice_instances }}"
    leaving: "{{ lookup('pragmatica.aether._variable', 'aether_remove') }}"
    most_instances: "{{ aether__plan.plan.steps[0].most_instances }}"
  run_once: true
  register: aether__room

- name: Order the steps again, because a member that leaves was drained
  ansible.builtin.include_tasks: plan_again.yml
  when: aether__room.needs_new_plan | default(false)
