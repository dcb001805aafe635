# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Before hooks and the load balancer. aether_node itself checks directly before the stop.
- name: Check the quorum before the change
  pragmatica.aether.aether_quorum_check:
    members: "{{ aether__member_step.quorum_before }}"
    timeout: 45  # an election takes up to 18 s
  when: aether__member_step.quorum_before is truthy

- name: Renew the cluster's lock
  ansible.builtin.include_role:
    name: pragmatica.aether.aether_lock
    tasks_from: keep.yml
  when: aether__member_step.renews_lock

- name: Start a scratch node with the new configuration
  pragmatica.aether._aether_scratch:
    step: "{{ aether__member_step }}"
  when: aether__member_step.tries_scratch_node

- name: Prepare the patches while the member still serves
  ansible.builtin.include_role:
    name: pragmatica.aether.aether_reboot
    tasks_from: prepare.yml
  when: aether__member_step.reboot

- name: Note that the step is unfinished
  pragmatica.aether._aether_notes:
    notes: "{{ aether__first_notes }}"
  when:
    - aether__member_step.notes_start
    - not ansible_check_mode

- name: Change the member while out of service
  block:
    - name: Take the member out of the load balancer
      pragmatica.aether._aether_balancer:
        name: "{{ aether__member_step.node }}"
        state: out
        graceful: "{{ aether__member_step.graceful }}"
        notes: "{{ aether__first_notes }}"
      when: aether__member_step.leaves_balancer

    - name: Run the tasks of aether_before_member
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_hooks
        apply: {throttle: 1}  # the nodes of a new cluster may start at once
        rolespec_validate: false
      vars:
        aether__hook_file: "{{ aether__member_step.before_hook }}"
        aether_hook: before
      when: aether__member_step.before_hook is truthy

    - name: Wait for a load balancer that the hook has told
      ansible.builtin.wait_for:
        timeout: "{{ aether__member_step.graceful.delay }}"
      when: aether__member_step.waits_after_hook

    # If the drain is refused, the member restarts without one: that does less harm than a drain that never ends.
    - name: Drain the member
      pragmatica.aether.aether_drain:
        name: "{{ aether__member_step.node }}"
        members: "{{ aether__member_step.running }}"  # not those that have left already
        hold: false
        make_room: "{{ lookup('pragmatica.aether._variable', 'aether_make_room') }}"
        allow: "{{ lookup('pragmatica.aether._variable', 'aether_drain_allow') }}"
        timeout: "{{ lookup('pragmatica.aether._variable', 'aether_drain_timeout') }}"
      register: aether__drained
      failed_when: lookup('pragmatica.aether._gate', 'required_drain_failed')
      when: aether__member_step.drains_first

    - name: Show why the drain was refused
      ansible.builtin.debug:
        msg: "{{ aether__drained.msg }} The member restarts without a drain."
      when: aether__drained.failure is defined

    - name: Change the member
      ansible.builtin.import_tasks: change.yml
      when: aether__member_step.changes_without_reboot

    - name: Stop the member for patches and a reboot
      ansible.builtin.include_tasks: reboot.yml
      when: aether__member_step.reboot

    - name: Continue in the other order if the new node cannot join first
      ansible.builtin.include_tasks: fall_back.yml
      when: lookup('pragmatica.aether._gate', 'falls_back')

    - name: Start the keeper of a new member
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_keeper
        tasks_from: new_member.yml
        rolespec_validate: false
      when: aether__member_step.starts_keeper

    - name: Run the after-hook, and return to the load balancer
      ansible.builtin.import_tasks: return.yml

    - name: Note that the step has succeeded
      ansible.builtin.set_fact:
        aether__finished: "{{ aether__member_step.built_at }}"
  always:
    # After the last step, verify.yml does this.
    - name: Undo the drains of a change that has failed
      pragmatica.aether.aether_drain:
        state: settled
      failed_when: false  # the first error counts, and the next play tries again
      when: lookup('pragmatica.aether._gate', 'graceful_step_failed')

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
  when: aether__member_step.ends_paused_restart
