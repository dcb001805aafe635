# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Verify the JAR, unless aether_install has just done that
  ansible.builtin.include_tasks: verify_jar.yml
  when: not aether__checked.is_inspected | default(false)

- name: Plan the change, and prepare the cluster
  vars:
    aether__own_play: "{{ aether__batch }}"
  block:
    - name: Take the cluster's lock, and look at the hosts
      ansible.builtin.import_role:
        name: pragmatica.aether.aether_lock
        tasks_from: take_and_inspect.yml
      vars:
        aether__cpu_seconds: "{{ aether__seconds_of_load }}"

    - name: Find out which change the hosts need
      ansible.builtin.import_tasks: compare.yml

    - name: Plan the change
      ansible.builtin.import_tasks: plan.yml

    - name: Prepare the cluster
      ansible.builtin.include_tasks: prepare_cluster.yml
      when: "'prepare_cluster' in aether__host_plan.parts"

    - name: Keep the lock for your tasks, although nothing changes
      ansible.builtin.import_role:
        name: pragmatica.aether.aether_lock
        tasks_from: begin.yml
      when: "'prepare_cluster' not in aether__host_plan.parts"

- name: Give the plan to the hosts that have not had their turn
  ansible.builtin.set_fact:
    aether__plan: "{{ aether__plan }}"
    aether__lock_verdict: "{{ aether__lock_verdict | default({}) }}"
    aether__due: "{{ {'at': aether__plan.plan.at, 'is_serial': aether__batch.is_serial} }}"
    aether__left: {}
  delegate_to: "{{ aether__item }}"
  delegate_facts: true
  loop: "{{ aether__batch.hosts_left if aether__batch.is_serial else [inventory_hostname] }}"
  loop_control: {loop_var: aether__item}

- name: Publish the order of the plan as a group
  ansible.builtin.include_tasks: publish.yml
  when: not aether__batch.is_serial
