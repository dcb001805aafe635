# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Verify the JAR, and look at the host again
  ansible.builtin.import_role:
    name: pragmatica.aether.aether_install
    tasks_from: look.yml

- name: Check whether the plan still fits the host
  pragmatica.aether._aether_batch:
    check: hosts
    rolls: "{{ aether__for_roll is defined }}"
  register: aether__batch

- name: Do the host's part of the planning
  when: not aether__batch.needs_plan
  block:
    - name: Find out what the plan means for the host
      ansible.builtin.import_tasks: host_plan.yml

    - name: Check the hooks
      ansible.builtin.include_tasks: further_checks.yml
      when: aether__host_plan.hook_files is truthy

    - name: Check the databases
      ansible.builtin.import_tasks: databases.yml

    - name: Finish the step that an earlier run began
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_roll
        tasks_from: finish.yml
      when: "'finish_step' in aether__host_plan.parts"
