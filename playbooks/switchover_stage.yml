# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Part of switchover.yml: runs one stage on the source or on the target.
# A failure does not end the run, because later stages may have to return the traffic.
- name: "{{ aether__stages[aether__stage | default('prove')].name }}"
  hosts: "{{ hostvars | default({}) | pragmatica.aether._switchover_hosts(*aether__question) }}"
  strategy: linear
  any_errors_fatal: false
  timeout: 0
  gather_facts: false
  become: true
  vars:
    ansible_pipelining: "{{ hostvars[inventory_hostname].ansible_pipelining | default(true) }}"
    aether__question: ["{{ aether_to | default('') }}", "{{ aether__stage | default('') }}"]
    # Instead of run_once, whose failure cannot be rescued on the other hosts.
    aether__is_first_host: "{{ inventory_hostname == ansible_play_hosts[0] }}"
    aether__stages:
      build: {tasks: empty, name: Empty the target for standby}
      clear: {tasks: clear, name: Remove the previous state of the target}
      match: {tasks: match, name: Check the copy of the state}
      prove: {tasks: prove, name: Check the target}
      compare: {tasks: compare, name: Check that the source has not changed}
      open: {tasks: open, name: Put the target into the load balancer}
      close: {tasks: close, name: Take the source out of the load balancer}
      observe: {tasks: observe, name: Observe the target}
      reopen: {tasks: open, name: Put the source back into the load balancer}
      withdraw: {tasks: close, name: Take the target out of the load balancer}
      commit: {tasks: note, name: Make the target the active cluster}
      stop: {tasks: stop, name: Stop the source}
  tasks:
    - name: Run the stage, and note the outcome
      block:
        - name: Run the tasks of the stage
          ansible.builtin.include_tasks: tasks/switchover/{{ aether__stages[aether__stage].tasks }}.yml

        - name: Note that the stage has passed
          ansible.builtin.set_fact:
            aether__passed: "{{ aether__passed + [aether__stage] }}"
      rescue:
        - name: Note the failure of the stage
          ansible.builtin.set_fact:
            aether__problems: "{{ aether__problems + [ansible_failed_result.msg | default('A task failed.')] }}"
