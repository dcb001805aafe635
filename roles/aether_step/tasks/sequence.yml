# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Change the member while out of service
  block:
    - name: Take the member out of the load balancer
      pragmatica.aether._aether_balancer:
        name: "{{ member_step.node }}"
        state: out
        graceful: "{{ aether__graceful }}"
      when: aether__marks

    # With the name from the inventory instead of a loop, ansible-core 2.18 fails at an import_tasks in the file.
    - name: Run the tasks of aether_before_member
      ansible.builtin.include_tasks:
        file: "{{ aether__task_file | expanduser | realpath }}"
      loop: ["{{ aether_before_member }}"]
      loop_control: {loop_var: aether__task_file}
      vars: {aether_hook: before}
      when: aether__has_before_hook

    - name: Wait for a load balancer that the hook has told
      ansible.builtin.wait_for:
        timeout: "{{ aether_balancer_delay }}"
      when: aether__marks and aether__has_before_hook

    # If the drain is refused, the member restarts without one: that does less harm than a drain that never ends.
    - name: Drain the member
      pragmatica.aether.aether_drain:
        name: "{{ member_step.node }}"
        members: "{{ member_step.running }}"  # not those that have left already
        hold: false
      vars:
        aether__options: [aether_make_room, aether_drain_allow, aether_drain_timeout]
      register: aether__drained
      failed_when: aether__drained is failed and aether_drain == 'always'
      when: aether__drains

    - name: Show why the drain was refused
      ansible.builtin.debug:
        msg: "{{ aether__drained.msg }} The member restarts without a drain."
      when: aether__drains and aether__drained.failure is defined

    - name: Change the member
      ansible.builtin.import_tasks: change.yml
      when: aether_action != 'reboot'

    - name: Stop the member, and reboot its host
      ansible.builtin.include_tasks: reboot.yml
      when: aether_action == 'reboot'

    - name: Run the tasks of aether_after_member
      ansible.builtin.include_tasks:
        file: "{{ aether__task_file | expanduser | realpath }}"
      loop: ["{{ aether_after_member }}"]
      loop_control: {loop_var: aether__task_file}
      vars: {aether_hook: after}
      when: aether__has_after_hook

    - name: Put the member back into the load balancer
      pragmatica.aether._aether_balancer:
        name: "{{ member_step.node }}"
        state: in
        graceful: "{{ aether__graceful }}"
        wait: "{{ aether__marks and aether_action != 'stop' }}"
      when: aether__is_graceful

    - name: Note that the step has succeeded
      ansible.builtin.set_fact:
        aether__finished: "{{ aether__step_id }}"
  always:
    # After the last step, verify.yml does this.
    - name: Undo the drains of a change that has failed
      pragmatica.aether.aether_drain:
        state: settled
      failed_when: false  # the first error counts, and the next play tries again
      when: aether__is_graceful and aether__finished | default('') != aether__step_id

    - name: End the maintenance of a member whose change has failed
      pragmatica.aether._aether_balancer:
        name: "{{ member_step.node }}"
        state: in
        graceful: "{{ aether__graceful }}"
        wait: false
      when: aether__is_graceful and aether__finished | default('') != aether__step_id

- name: Remove the note that a restart goes on with this member
  ansible.builtin.file:
    path: "{{ aether__restart_note }}"
    state: absent
  when: aether__earlier.restart_since | length > 0
