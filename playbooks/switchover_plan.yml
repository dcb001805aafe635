# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Part of switchover.yml: checks the command, locks and inspects both clusters, and lets the user confirm the plan.
- name: Check the groups of the switchover
  hosts: all:localhost
  strategy: linear
  any_errors_fatal: false
  timeout: 0
  gather_facts: false
  tags: always
  tasks:
    - name: Check aether_from and aether_to
      pragmatica.aether._aether_switchover:
        step: groups
      run_once: true
      register: aether__groups

    - name: Tell each host its cluster
      ansible.builtin.set_fact:
        "{{ item.name }}": "{{ item.value }}"
      delegate_to: "{{ item.host }}"
      delegate_facts: true
      loop: "{{ aether__groups.variables }}"
      run_once: true

- name: Check the inventory of the source
  ansible.builtin.import_playbook: check_inventory.yml
  vars:
    aether_group: "{{ aether_from | default('aether_nodes') }}"

- name: Check the inventory of the target
  ansible.builtin.import_playbook: check_inventory.yml
  vars:
    aether_group: "{{ aether_to | default('aether_nodes') }}"
    aether__new_hosts: true

- name: Find out which clusters are monitored
  hosts: "{{ (groups | default({})).get('aether_monitoring', []) }}"
  strategy: linear
  any_errors_fatal: false
  timeout: 0
  gather_facts: false
  tasks:
    - name: Read the configuration of the exporter
      ansible.builtin.slurp:
        src: "{{ aether_monitoring_config_dir | default('/etc/aether-monitoring') }}/exporter.json"
      timeout: 5  # a monitoring host that hangs must not delay a rollback
      ignore_errors: true
      ignore_unreachable: true
      failed_when: false  # it may not be installed yet
      register: aether__exporter_config

- name: Lock the target
  hosts: "{{ aether_to | default([]) }}"
  strategy: linear
  any_errors_fatal: false
  timeout: 0
  gather_facts: false
  max_fail_percentage: 0
  vars:
    ansible_pipelining: "{{ hostvars[inventory_hostname].ansible_pipelining | default(true) }}"
  tasks: &lock
    - name: Take the cluster's lock
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_lock
        rolespec_validate: false  # check_inventory.yml has done that
      vars:
        aether_doing: a switchover from {{ aether_from }} to {{ aether_to }}
        aether_lock_planning_seconds: "{{ aether_lock_seconds }}"

# A rollback that stops nothing must also work if the source is down, or if a play hangs there.
- name: Lock the source
  hosts: "{{ [] if aether__only_returns else aether_from | default([]) }}"
  strategy: linear
  any_errors_fatal: false
  timeout: 0
  gather_facts: false
  max_fail_percentage: 0
  vars:
    ansible_pipelining: "{{ hostvars[inventory_hostname].ansible_pipelining | default(true) }}"
    aether__only_returns: "{{ aether_rollback | default(false) | bool and aether_keep_source | default(false) | bool }}"
  tasks: *lock

- name: Plan the switchover
  hosts: ["{{ aether_to | default('!all') }}", "{{ aether_from | default('!all') }}"]
  strategy: linear
  any_errors_fatal: false
  timeout: 0
  gather_facts: false
  become: true
  max_fail_percentage: 0
  vars:
    ansible_pipelining: "{{ hostvars[inventory_hostname].ansible_pipelining | default(true) }}"
  tasks:
    - name: Inspect the hosts of both clusters
      pragmatica.aether._aether_standby:
      ignore_unreachable: true
      register: aether__side_facts

    - name: Ask the members and the keepers of both clusters
      pragmatica.aether._aether_side:
        check: survey
      when: inventory_hostname in [groups[aether_from][0], groups[aether_to][0]]
      register: aether__side_survey

    - name: Plan the switchover
      pragmatica.aether._aether_switchover:
        step: plan
      run_once: true
      register: aether__planned

    - name: Check the state and the databases for a new target
      ansible.builtin.include_tasks: tasks/switchover/prepare.yml
      when: "'build' in aether__planned.switchover.stages"

    - name: Check the hooks
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_hooks
        tasks_from: check_hook_files.yml
      vars:
        aether__hook_files: "{{ [aether_before_member | default(''), aether_after_member | default('')] | select | list }}"
      when: aether__hook_files | length > 0 and aether__side_facts.found is defined

    - name: Show the plan
      ansible.builtin.debug:
        msg: "{{ aether__planned.summary }}"
      run_once: true

    - name: Ask for the name of the target
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_plan
        tasks_from: ask.yml
        rolespec_validate: false  # check_inventory.yml has done that
      vars:
        aether__answer: "{{ aether_to }}"
      when: aether__planned.switchover.asks

    - name: Begin the switchover
      ansible.builtin.set_fact:
        aether__switchover: "{{ aether__planned.switchover }}"
        aether__passed: []
        aether__problems: []
      run_once: true
