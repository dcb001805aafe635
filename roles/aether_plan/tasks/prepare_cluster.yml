# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# What an accepted plan needs before its first step.
- name: Check the databases
  ansible.builtin.import_tasks: databases.yml

- name: Prepare the downtime, or confirm the change
  ansible.builtin.include_tasks: confirm.yml
  when: "'confirm' in aether__host_plan.parts"

# On every host: the play changes them one by one, and until its end another run must find the lock on a majority.
- name: Renew the cluster's lock
  ansible.builtin.import_role:
    name: pragmatica.aether.aether_lock
    tasks_from: begin.yml
  when: aether__own_play is truthy or not aether__plan.plan.done or aether__plan.plan.counts_last is truthy

- name: Update the keepers, and finish an earlier step
  ansible.builtin.include_tasks: before_steps.yml
  when: "'update_keeper' in aether__host_plan.parts or 'finish_step' in aether__host_plan.parts"

- name: Copy missing JARs of slices
  pragmatica.aether._aether_slice_jars:
  run_once: true
  when: aether__plan.plan.copies_jars and not aether__changes_tls  # else the saved state brings them
