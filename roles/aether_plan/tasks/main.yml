# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# For your own plays. playbooks/change_members.yml imports for_playbook.yml.
- name: Check the variables
  ansible.builtin.import_tasks: ../../aether_install/tasks/settings.yml

- name: Check the hosts of the play
  pragmatica.aether._aether_batch:
    check: play
  register: aether__batch
  ignore_errors: false

- name: Plan the change, and prepare the hosts
  ignore_errors: false  # whatever your play says: no task may follow a check that has failed
  ignore_unreachable: false
  block:
    - name: Plan, unless an earlier batch has done that
      ansible.builtin.import_tasks: batch.yml
  always:
    - name: Release the cluster's lock after a failure
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_lock
        tasks_from: free.yml
      vars:
        aether__own_play: "{{ aether__batch }}"
      when: not aether__due.is_prepared | default(false)
