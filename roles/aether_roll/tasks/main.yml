# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Brings the host's node to what the variables say. The collection's playbooks plan and verify in
# plays of their own, and set aether__only_step.
- name: Roll the member
  ignore_errors: false  # whatever your play says: no task may follow a check that has failed
  ignore_unreachable: false
  block:
    - name: Lock the cluster and plan, unless that is done
      ansible.builtin.include_tasks: begin.yml
      when: not aether__only_step | default(false)

    - name: Build the member's step
      ansible.builtin.import_tasks: build.yml

    - name: Wait for aether_pause and aether_window
      ansible.builtin.include_tasks: wait.yml
      when: aether__member_step.waits

    # Before hooks and the load balancer. aether_node itself checks directly before the stop.
    - name: Check the quorum before the change
      pragmatica.aether.aether_quorum_check:
        members: "{{ aether__member_step.quorum_before }}"
        timeout: 45  # an election takes up to 18 s
      when: aether__member_step.quorum_before is truthy and not aether__member_step.is_plain

    - name: Drain and change the member, with its hooks and the load balancer
      ansible.builtin.include_tasks: sequence.yml
      when: not aether__member_step.is_plain

    - name: Change a member that needs none of that
      ansible.builtin.import_tasks: node.yml
      when: aether__member_step.is_plain and aether__member_step.action is truthy

    - name: Check the quorum after the change
      pragmatica.aether.aether_quorum_check:
        members: "{{ aether__member_step.quorum_after }}"
        timeout: 45
      when: aether__member_step.quorum_after is truthy

    - name: Finish the host, and after the last one verify and unlock
      ansible.builtin.include_tasks: end.yml
      when: not aether__only_step | default(false)
  always:
    - name: Release the cluster's lock after a failure
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_lock
        tasks_from: after_failure.yml
      when: aether__is_rolling | default(false)
