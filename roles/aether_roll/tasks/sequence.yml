# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Before hooks and the load balancer. aether_node itself checks directly before the stop.
- name: Check the quorum before the change
  pragmatica.aether.aether_quorum_check:
    members: "{{ aether__member_step.running }}"
    timeout: 45  # an election takes up to 18 s
  when: "'quorum_before' in aether__member_step.parts"

- name: Renew the cluster's lock
  ansible.builtin.include_role:
    name: pragmatica.aether.aether_lock
    tasks_from: keep.yml
  when: "'renew_lock' in aether__member_step.parts"

- name: Start a scratch node with the new configuration
  pragmatica.aether._aether_scratch:
    step: "{{ aether__member_step }}"
  when: "'scratch_node' in aether__member_step.parts"

- name: Prepare the patches while the member still serves
  ansible.builtin.include_role:
    name: pragmatica.aether.aether_reboot
    tasks_from: prepare.yml
  when: "'reboot' in aether__member_step.parts"

- name: Note that the step is unfinished
  pragmatica.aether._aether_notes:
    notes: "{{ aether__first_notes }}"
  when: "'note_start' in aether__member_step.parts"

- name: Change the member while out of service
  block:
    - name: Take the member out of the load balancer
      pragmatica.aether._aether_balancer:
        name: "{{ aether__member_step.node }}"
        state: out
        graceful: "{{ aether__member_step.graceful }}"
        notes: "{{ aether__first_notes }}"
      when: "'leave_balancer' in aether__member_step.parts"

    - name: Run the tasks of aether_before_member
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_hooks
        apply: {throttle: 1}  # the nodes of a new cluster may start at once
        rolespec_validate: false
      vars:
        aether__hook_file: "{{ aether__member_step.before_hook }}"
        aether_hook: before
      when: "'before_hook' in aether__member_step.parts"

    - name: Wait for a load balancer that the hook has told
      ansible.builtin.wait_for:
        timeout: "{{ aether__member_step.graceful.delay }}"
      when: "'balancer_delay' in aether__member_step.parts"

    # aether_node drains the member directly before it stops it.
    - name: Change the member
      ansible.builtin.import_tasks: change.yml
      when: "'change' in aether__member_step.parts"

    - name: Stop the member for patches and a reboot
      ansible.builtin.include_tasks: reboot.yml
      when: "'reboot' in aether__member_step.parts"

    - name: Start the keeper of a new member
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_keeper
        tasks_from: new_member.yml
        rolespec_validate: false
      when: "'start_keeper' in aether__member_step.parts"

    - name: Run the after-hook, and return to the load balancer
      ansible.builtin.import_tasks: return.yml

    - name: Note that the step has succeeded
      ansible.builtin.set_fact:
        aether__finished: "{{ aether__member_step.built_at }}"
  always:
    - name: End the maintenance of a member whose change has failed
      pragmatica.aether._aether_balancer:
        name: "{{ aether__member_step.node }}"
        state: in
        graceful: "{{ aether__member_step.graceful }}"
        wait: false
      when: lookup('pragmatica.aether._gate', 'graceful_step_failed')

- name: Remove the note that a restart goes on with this member
  ansible.builtin.file:
    path: "{{ aether__restart_note }}"
    state: absent
  when: "'end_pause' in aether__member_step.parts"
