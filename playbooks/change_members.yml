# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Part of every playbook that changes members. The variable aether_change names the change. The plan
# decides which hosts each play below gets. After an interruption, run the same command again.
#
# Phases, each with its files:
# 1. Check the prerequisites, lock the cluster, and plan the steps, or refuse. Then install Aether
#    where a node will start, and let the members admit it.
#      playbooks/check_inventory.yml
#      roles/aether_plan/tasks/for_playbook.yml
# 2. Only for a replacement, stop the old member. Only for a full restart, stop all nodes, start them
#    as a new cluster, and restore the state.
#      playbooks/stop_old_member.yml
#      playbooks/form_anew.yml
# 3. Start the nodes that need each other, and then change the other members one at a time. Each
#    step checks the quorum, drains and stops or starts its node, and verifies that it has joined
#    or left.
#      roles/aether_roll/tasks/step.yml
#      plugins/module_utils/cluster/members/member_step.py
# 4. Install or update the keepers, which save the cluster's state.
#      playbooks/keeper.yml
# 5. Verify the quorum and the slices, and release the lock.
#      playbooks/verify.yml
- name: Check the inventory
  ansible.builtin.import_playbook: check_inventory.yml

- name: Plan the change
  hosts: "{{ aether__hosts | default(aether_group | default('aether_nodes')) }}"
  strategy: linear
  any_errors_fatal: false
  timeout: 0
  gather_facts: false
  become: true
  max_fail_percentage: 0
  environment: {TMPDIR: /dev/shm}  # with pipelining, a host with a full disk is examined, too
  vars:
    ansible_pipelining: "{{ hostvars[inventory_hostname].ansible_pipelining | default(true) }}"
  vars_files: vars/saving.yml
  tasks:
    - name: Plan the change, and prepare the hosts
      ansible.builtin.import_role:
        name: pragmatica.aether.aether_plan
        tasks_from: for_playbook.yml
      vars: {aether__has_play_for_old_host: true}

    - name: Leave a cluster alone that a switchover has stopped
      ansible.builtin.set_fact:
        aether__stays_stopped: true
      run_once: true
      when: aether__plan.plan.stays_stopped

- name: Stop the member that is replaced
  ansible.builtin.import_playbook: stop_old_member.yml

- name: Form the cluster anew
  ansible.builtin.import_playbook: form_anew.yml

# The three founders, or the first two nodes of a growth. They wait for each other, so this saves
# time. Further members join in the next play.
- name: Start the nodes that get their seats together
  hosts: "{{ aether__of_plan if aether__hosts | default(true) else [] }}"
  strategy: linear
  any_errors_fatal: false
  timeout: 0
  gather_facts: false
  become: true
  max_fail_percentage: 0
  vars:
    aether__of_plan: "{{ hostvars | default({}) | pragmatica.aether.planned(anew=false, together=true) }}"
    ansible_pipelining: "{{ hostvars[inventory_hostname].ansible_pipelining | default(true) }}"
  tasks:
    # The keepers' disks may have outlasted those of the nodes.
    - name: Give the founders the data of an earlier cluster
      ansible.builtin.include_tasks: tasks/seed_founders.yml
      vars: {aether__founders: "{{ aether__plan.plan.founders }}"}
      when: aether__plan.plan.founders is truthy

    - name: Start the node
      ansible.builtin.import_role:
        name: pragmatica.aether.aether_roll
        tasks_from: step.yml
      vars: {aether__only_step: true}

    - name: Note that the node has started
      ansible.builtin.set_fact:
        aether__has_started: true

    # max_fail_percentage overlooks a host that has failed in a block with "always".
    - name: Stop if another node has failed
      ansible.builtin.assert:
        that: aether__batch_variables | map(attribute='aether__has_started', default=false) is all
        fail_msg: A node has failed to start, so no further host is changed. [lost_host]
        quiet: true
      vars:
        aether__batch_variables: "{{ ansible_play_hosts_all | map('extract', hostvars) }}"
      run_once: true

# In the order of the plan. The play stops at the first host that fails or is unreachable.
- name: Change the members, one at a time
  hosts: "{{ aether__of_plan if aether__hosts | default(true) else [] }}"
  strategy: linear
  any_errors_fatal: false
  timeout: 0
  gather_facts: false
  become: true
  serial: 1
  max_fail_percentage: 0
  vars:
    aether__of_plan: "{{ hostvars | default({}) | pragmatica.aether.planned(anew=false, together=false) }}"
    ansible_pipelining: "{{ hostvars[inventory_hostname].ansible_pipelining | default(true) }}"
  tasks:
    - name: Check the quorum, change the member, and check the quorum again
      ansible.builtin.import_role:
        name: pragmatica.aether.aether_roll
        tasks_from: step.yml
      vars: {aether__only_step: true}

# A node that hangs is stopped above, and starts here. A member may also resize, and then restart.
- name: Change the members that need a second step
  hosts: "{{ aether__of_plan if aether__hosts | default(true) else [] }}"
  strategy: linear
  any_errors_fatal: false
  timeout: 0
  gather_facts: false
  become: true
  serial: 1
  max_fail_percentage: 0
  vars:
    aether__of_plan: "{{ hostvars | default({}) | pragmatica.aether.planned(2, anew=false) }}"
    ansible_pipelining: "{{ hostvars[inventory_hostname].ansible_pipelining | default(true) }}"
  tasks:
    - name: Check the quorum, and carry out the host's step
      ansible.builtin.include_role:  # few runs get here, and each import is read at the start
        name: pragmatica.aether.aether_roll
        tasks_from: step.yml
      vars: {aether__only_step: true, aether_play: 2}

- name: Keep the cluster's state on the hosts
  ansible.builtin.import_playbook: keeper.yml
  when: aether__stays_stopped is not defined

- name: Verify the cluster
  ansible.builtin.import_playbook: verify.yml
  when: aether__stays_stopped is not defined
