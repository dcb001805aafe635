# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Brings the host's node to what the variables say. The collection's playbooks plan and verify in
# plays of their own, and import only step.yml.
- name: Roll the member
  ignore_errors: false  # whatever your play says: no task may follow a check that has failed
  ignore_unreachable: false
  block:
    - name: Note that a failure must release the lock
      ansible.builtin.set_fact:
        aether__is_rolling: true

    - name: Check the variables
      ansible.builtin.import_tasks: ../../aether_install/tasks/settings.yml

    - name: Check the play, and whether the host needs anything
      pragmatica.aether._aether_batch:
        check: play
        rolls: true
      register: aether__batch

    - name: Plan, and change the member
      ansible.builtin.include_tasks: plan_and_change.yml
      when: not aether__batch.needs_nothing

    - name: Check the members before your next tasks
      ansible.builtin.import_tasks: healthy.yml
      vars:
        aether__demand: "{{ aether__batch.end.demand }}"
      when: aether__batch.end.checks_members and not ansible_check_mode

    - name: End the run on the last host
      ansible.builtin.include_tasks: last_host.yml
      vars:
        aether__other_batches: "{{ aether__plan.plan.everyone | reject('eq', inventory_hostname) | list }}"
      when: aether__batch.end.is_last

    - name: Note that the host is done
      ansible.builtin.set_fact:
        aether__due: {}
        aether__finished_batch: "{{ aether__batch }}"
        aether__is_rolling: false
  always:
    - name: Release the cluster's lock after a failure
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_lock
        tasks_from: after_failure.yml
      when: aether__is_rolling | default(false)
