# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# For your own plays. playbooks/change_members.yml imports plan.yml.
- name: Check the variables
  ansible.builtin.import_tasks: ../../aether_install/tasks/settings.yml

- name: Check the hosts of the play
  pragmatica.aether._aether_batch:
    check: play
    rolls: "{{ aether__for_roll is defined }}"
  register: aether__batch
  ignore_errors: false

- name: Plan the change, and prepare the hosts
  ignore_errors: false  # whatever your play says: no task may follow a check that has failed
  ignore_unreachable: false
  block:
    - name: Check a host for which an earlier batch has planned
      ansible.builtin.include_tasks: later_host.yml
      when: not aether__batch.needs_plan

    - name: Plan for all hosts of the play
      ansible.builtin.include_tasks: for_play.yml
      when: aether__batch.needs_plan

    - name: Install Aether where a node starts
      ansible.builtin.import_role:
        name: pragmatica.aether.aether_install
        tasks_from: install.yml
      when: aether__host_plan.installs

    - name: Prepare the certificates where a node starts
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_tls
        tasks_from: certificates.yml
      when: aether__host_plan.needs_certificates

    - name: Finish the preparation of the hosts
      ansible.builtin.import_tasks: after_install.yml

    - name: Note that the host is prepared
      ansible.builtin.set_fact:
        aether__due: "{{ aether__due | combine({'is_prepared': true, 'settings': aether__batch.settings}) }}"
  always:
    - name: Release the cluster's lock after a failure
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_lock
        tasks_from: free.yml
      vars:
        aether__own_play: "{{ aether__batch }}"
      when: aether__for_roll is not defined and not aether__due.is_prepared | default(false)
