# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Part of change_members.yml, for plans that stop all nodes: stop them, start them as a new cluster, put the state back.
# If that fails, the former release and configuration come back. For other plans these plays have no hosts.
- name: Stop every node
  hosts: "{{ aether__of_plan if aether__hosts | default(true) else [] }}"
  strategy: linear
  any_errors_fatal: false
  timeout: 0
  gather_facts: false
  become: true
  max_fail_percentage: 0
  vars_files: [vars/saving.yml, vars/full_restart.yml]
  vars:
    aether__of_plan: "{{ hostvars | default({}) | pragmatica.aether.planned('all', anew=true) }}"
  tasks:
    - name: End this play if the cluster has formed anew already
      ansible.builtin.meta: end_play
      when: aether__plan.plan.steps | length == 0

    - name: Start a scratch node with the new release and configuration
      pragmatica.aether._aether_scratch:
        step: "{{ aether__step }}"
        state_path: "{{ aether__seen.path if aether__plan.plan.save else '' }}"
      register: aether__tried
      ignore_errors: "{{ not aether__plan.plan.save }}"
      when: aether__step | length > 0 and aether__has_state and aether_scratch_node | default(true) | bool

    # The interrupted restart has stopped the nodes already. A refusal would leave them so.
    - name: Note the failure of the scratch node
      ansible.builtin.set_fact:
        aether__failure: "{{ aether__tried }}"
      when: aether__tried is failed

    - name: Keep the present release and configuration for the way back
      pragmatica.aether._aether_service:
        service: "{{ aether__service }}"
        snapshot: "{{ aether__snapshot | combine(aether__note) }}"
        report: false
      vars:
        aether__note: "{{ hostvars | pragmatica.aether._note_for_way_back(inventory_hostname, aether__now) }}"
        aether__now: "{{ aether__former_endpoints if aether__tls_before is boolean else aether__own }}"
        aether__own: "{{ aether__nodes | map(attribute='endpoint') }}"
      when: aether__plan.plan.save

    - name: Check that the cluster can still be stopped
      pragmatica.aether._aether_plan_info:
        endpoints: "{{ aether__endpoints }}"
        change: "{{ aether_change }}"
        confirmed_dead: "{{ aether_confirm_dead | default(omit) }}"
        phase: saved
        allow_overload: true
        allow_data_loss: "{{ lookup('pragmatica.aether._variable', 'aether_allow_data_loss') }}"
        key_role: ADMIN
        remove: "{{ lookup('pragmatica.aether._variable', 'aether_remove') }}"
        remove_dead: "{{ lookup('pragmatica.aether._variable', 'aether_remove_dead') }}"
      run_once: true
      when: lookup('pragmatica.aether._gate', 'stops_running_cluster')

    - name: Renew the cluster's lock
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_lock
        tasks_from: keep.yml

    # A node that still runs would bring the old state into the new cluster. Ansible itself continues without an unreachable host.
    - name: Stop when an earlier host was lost
      ansible.builtin.assert:
        that: aether__lost | length == 0
        fail_msg: "{{ aether__lost | join(', ') }} failed or is unreachable. No node was stopped. [lost_host]"
        quiet: true
      run_once: true

    - name: Check that the state is still the saved one
      pragmatica.aether.aether_state:
        endpoints: "{{ aether__endpoints }}"
        state: noted
        phase: stopping
        path: "{{ aether__seen.path }}"
        source: "{{ lookup('pragmatica.aether._variable', 'aether_state_source') }}"
      run_once: true
      register: aether__noted
      when: lookup('pragmatica.aether._gate', 'stops_running_cluster')

    # Nodes that were waiting for each other may have formed their cluster since the plan.
    - name: Make sure that the cluster is still down
      when: not aether__has_state
      run_once: true
      block:
        - name: Read whether the cluster has a majority
          pragmatica.aether.aether_info:
            endpoints: "{{ aether__endpoints }}"
          register: aether__before_stop

        - name: Refuse to stop a cluster that has a majority again
          ansible.builtin.assert:
            that: not aether__before_stop.majority
            fail_msg: >-
              No node was stopped: the cluster was down when the plan was made, and has a majority
              now. Run the playbook again. [outdated_plan]
            quiet: true

    - name: Stop the nodes
      when: not aether__failed
      block:
        - name: Stop the node
          pragmatica.aether._aether_service:
            service: "{{ aether__service }}"
            state: stopped
            # A member that leaves must not come back, and none may start when its host reboots.
            enabled: "{{ omit if aether__step and not aether__maintains else false }}"
            files: "{{ [aether__run_note, aether__mark] if aether__has_state else [] }}"
          vars:
            aether__run_note:
              path: "{{ aether__copy }}/run.json"
              content: "{{ aether__choice.note | to_json }}"
              mode: "0600"
            aether__mark:
              path: "{{ aether__copy }}/name"
              content: "{{ aether__seen.path | basename }}"
              mode: "0600"
      rescue: &note_the_failure
        - name: Note the failure
          ansible.builtin.set_fact:
            aether__failure: "{{ ansible_failed_result | default({}) }}"

    - name: Give the founders the data of the stopped nodes
      ansible.builtin.import_tasks: tasks/seed_founders.yml
      vars: {aether__founders: "{{ aether__plan.plan.founders }}"}
      when: not aether__failed

# Without max_fail_percentage: with it, a failed task with run_once would end the run despite the rescue.
- name: Work on the hosts while all nodes are stopped
  hosts: "{{ aether__of_plan if aether__hosts | default(true) else [] }}"
  strategy: linear
  any_errors_fatal: false
  timeout: 0
  gather_facts: false
  become: true
  vars_files: [vars/saving.yml, vars/full_restart.yml]
  vars:
    aether__of_plan: "{{ hostvars | default({}) | pragmatica.aether.planned('all', anew=true) }}"
  tasks:
    # Each task adds to the downtime.
    - name: End this play after a failure, or if no work is left
      ansible.builtin.meta: end_play
      when: not lookup('pragmatica.aether._gate', 'works_during_downtime')

    - name: Do what needs all nodes stopped
      block:
        - name: Check that no host was lost while the nodes stopped
          ansible.builtin.assert:
            that: aether__lost | length == 0
            fail_msg: "{{ aether__lost | join(', ') }} is unreachable, and its node may still run. [lost_host]"
            quiet: true

        - name: Run the tasks of aether_restart_hook
          ansible.builtin.include_role:
            name: pragmatica.aether.aether_hooks
            rolespec_validate: false
          vars:
            aether__hook_file: "{{ aether__hook }}"
          when: aether__has_hook

        - name: Patch and reboot the host
          ansible.builtin.include_role:
            name: pragmatica.aether.aether_reboot
          vars: {aether__node_is_stopped: true}
          when: aether__maintains

        - name: Take the cluster's lock again after the reboot
          ansible.builtin.include_role:
            name: pragmatica.aether.aether_lock
            tasks_from: keep.yml
          when: aether__maintains
      rescue:
        - name: Note the failure
          ansible.builtin.set_fact:
            aether__failure: "{{ ansible_failed_result | default({}) }}"

        # After a failed task with run_once, Ansible counts all other hosts as failed.
        - name: Keep the other hosts for the way back
          ansible.builtin.meta: clear_host_errors

- name: Start the nodes of the new cluster
  hosts: "{{ aether__of_plan if aether__hosts | default(true) else [] }}"
  strategy: linear
  any_errors_fatal: false
  timeout: 0
  gather_facts: false
  become: true
  serial: [3, 1]  # the founders wait for each other, and the others join one at a time
  max_fail_percentage: 0
  vars_files: [vars/saving.yml, vars/full_restart.yml]
  vars:
    aether__of_plan: "{{ hostvars | default({}) | pragmatica.aether.planned(1, anew=true) }}"
  tasks:
    - name: End this play after a failure
      ansible.builtin.meta: end_play
      when: aether__failed | length > 0

    - name: Start the node
      block:
        - name: Carry out the host's step
          ansible.builtin.import_role:
            name: pragmatica.aether.aether_roll
            tasks_from: step.yml
          vars: {aether__only_step: true}
      rescue: *note_the_failure

- name: Restore the state
  hosts: "{{ aether__of_plan if aether__hosts | default(true) else [] }}"
  strategy: linear
  any_errors_fatal: false
  timeout: 0
  gather_facts: false
  max_fail_percentage: 0
  vars_files: [vars/saving.yml, vars/full_restart.yml]
  vars:
    aether__of_plan: "{{ hostvars | default({}) | pragmatica.aether.planned('all', anew=true) }}"
  tasks:
    - name: Bring the state into the new cluster
      when: lookup('pragmatica.aether._gate', 'restores_state')
      block:
        - name: Restore the state in the new cluster
          ansible.builtin.import_tasks: tasks/restore_after_restart.yml
          vars:
            aether__ask: {members: "{{ aether__plan.plan.members }}"}
            aether__require: complete
            aether__since: "{{ aether__noted.journal[0].at | default(0) }}"

        - name: Show the outcome
          ansible.builtin.debug:
            msg: "{{ aether__served.msg.splitlines() }}"
          run_once: true
          when:
            - aether__unserved | length == 0
            - aether__choice.from_members

        - name: Note the failure
          ansible.builtin.set_fact:
            aether__failure: "{{ aether__unserved }}"

    - name: Go back to the former release and configuration
      ansible.builtin.include_tasks: tasks/rollback.yml
      vars:
        aether__back: "{{ hostvars | pragmatica.aether._way_back(ansible_play_hosts) }}"
        # Somebody has written to the new cluster. The way back would lose that.
        aether__is_in_use: "{{ 'newer_state' in aether__failures | map(attribute='failure.kind', default='') }}"
      when: aether__failed | length > 0

    - name: Delete the files of a member that has left
      pragmatica.aether.aether_node:
        name: "{{ aether_node_id | default(inventory_hostname) }}"
        state: stopped
        step: {action: stop, node: "{{ aether_node_id | default(inventory_hostname) }}", count: 1, entries: [], repositories: []}
      become: true
      when: lookup('pragmatica.aether._gate', 'purges_host')
