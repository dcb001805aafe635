# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Stop every node at once and start the cluster anew, for changes that cannot be made one member at a time: TLS on or off, releases that do not
# mix, a majority that is lost for good. The state is saved first and restored at the end; every slice is down in between.
# Members that leave: -e aether_remove=ID, for a dead host also -e aether_remove_dead=true. Ids that only the peer lists name: -e aether_confirm_dead=ID.
# TLS: set aether_tls, and -e aether_tls_before=false (what the nodes speak now). Tasks to run on each host while all nodes are stopped:
# -e aether_restart_hook=FILE. Interrupted, run the same command again, on any controller: it continues from the saved state.
- name: Check the inventory
  ansible.builtin.import_playbook: check_inventory.yml
  vars:
    aether_change: full_restart

- name: Plan the full restart and save the state
  hosts: "{{ aether_group | default('aether_nodes') }}"
  strategy: linear
  any_errors_fatal: false
  timeout: 0
  gather_facts: false
  become: true
  max_fail_percentage: 0
  vars: &names
    aether_change: full_restart
    aether__cluster: "{{ aether_cluster_name | default(aether_group | default('aether')) }}"
    # On each host, until the state is restored: a copy of it, and its name once the node is stopped.
    aether__copy: "{{ aether_keeper_dir | default('/var/lib/aether-state') }}/full-restart"
    aether__has_hook: "{{ aether_restart_hook | default('') | length > 0 }}"
    # Relative to the working folder, or to this playbook.
    aether__hooks: ["{{ aether_restart_hook | default('') }}", "{{ playbook_dir }}/{{ aether_restart_hook | default('') }}"]
    aether__hook: "{{ aether__hooks | map('expanduser') | select('file') | map('realpath') | first | default('') }}"
    # The nodes still run with the former TLS setting.
    aether__endpoints: "{{ omit if aether_tls_before is not defined else aether__former_endpoints }}"
    aether__former_endpoints: "{{ aether__nodes | map(attribute='endpoint') | map('regex_replace', '=https?:', aether__scheme) }}"
    aether__scheme: "={{ 'https' if aether_tls_before | bool else 'http' }}:"
    aether__nodes: "{{ hostvars | pragmatica.aether.members(groups[aether_group | default('aether_nodes')]) }}"
  pre_tasks:
    - name: Check that aether_restart_hook is a file
      ansible.builtin.assert:
        that: aether__hook | length > 0
        fail_msg: "No changes were made. The controller has no file {{ aether_restart_hook }}. Correct aether_restart_hook. [no_hook]"
        quiet: true
      run_once: true
      when: aether__has_hook

    # Runs none of them. A mistake in the file would otherwise show when all nodes are stopped.
    - name: Load the tasks of aether_restart_hook
      ansible.builtin.include_tasks:
        file: "{{ aether__hook }}"
        apply: {when: false}
      when: aether__has_hook
  roles:
    - role: pragmatica.aether.aether_plan

- name: Stop every node
  hosts: "{{ hostvars | default({}) | pragmatica.aether.planned('all') }}"
  strategy: linear
  any_errors_fatal: false
  timeout: 0
  gather_facts: false
  become: true
  max_fail_percentage: 0
  vars: *names
  tasks:
    - name: End this play if the cluster has formed anew already
      ansible.builtin.meta: end_play
      when: aether__plan.plan.steps | length == 0

    - name: Check that the cluster can still be stopped
      pragmatica.aether.aether_plan_info:
        endpoints: "{{ aether__endpoints }}"
        change: full_restart
        confirmed_dead: "{{ aether_confirm_dead | default(omit) }}"
        phase: saved
        allow_even: true
        allow_small: true
        allow_large: true
      vars:
        aether__options: [aether_remove, aether_remove_dead]
      run_once: true
      when: aether__plan.plan.save and not ansible_check_mode

    - name: Renew the cluster's lock
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_lock
        tasks_from: keep.yml

    # A node that still runs would bring the old state into the new cluster. Ansible itself continues without an unreachable host.
    - name: Stop when an earlier host was lost
      ansible.builtin.assert:
        that: ansible_play_hosts_all | difference(ansible_play_hosts) | length == 0
        fail_msg: "{{ ansible_play_hosts_all | reject('in', ansible_play_hosts) | join(', ') }} failed or is unreachable. No node was stopped. [lost_host]"
        quiet: true
      run_once: true

    - name: Check that the state is still the saved one
      pragmatica.aether.aether_state:
        endpoints: "{{ aether__endpoints }}"
        state: noted
        phase: stopping
        path: "{{ aether__seen.path }}"
      vars:
        aether__options: [aether_state_source]
      run_once: true
      register: aether__noted
      when: aether__plan.plan.save and not ansible_check_mode

    - name: Stop the node
      pragmatica.aether.aether_service:
        service: "{{ aether_service_name | default('aether') }}"
        state: stopped
        # A member that leaves must not come back.
        enabled: "{{ omit if inventory_hostname in aether__plan.plan.steps | map(attribute='host') else false }}"
        files:
          - path: "{{ aether__copy }}/name"
            content: "{{ aether__seen.path | basename }}"
            mode: "0600"

    - name: Run the tasks of aether_restart_hook
      ansible.builtin.include_tasks: "{{ aether__hook }}"
      when: aether__has_hook

- name: Start the nodes, one at a time
  ansible.builtin.import_playbook: change_one_by_one.yml

- name: Restore the state
  hosts: "{{ hostvars | default({}) | pragmatica.aether.planned('all') }}"
  strategy: linear
  any_errors_fatal: false
  timeout: 0
  gather_facts: false
  max_fail_percentage: 0
  tasks:
    - name: End this play in check mode, or if nothing had to change
      ansible.builtin.meta: end_play
      when: ansible_check_mode or aether__plan.plan.done

    - name: Check that every member is healthy and in sync
      pragmatica.aether.aether_quorum_check:
        members: "{{ aether__plan.plan.members }}"
        require: complete
        timeout: 60
      run_once: true

    # In a recovery, the remaining members may not have the whole state.
    - name: Restore what the hosts have saved
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_keeper
        tasks_from: restore.yml
      when: aether__on_hosts | default({}) | length > 0

    - name: Restore the state and wait until every slice is active
      pragmatica.aether.aether_state:
        members: "{{ aether__plan.plan.members }}"
        path: "{{ aether__seen.path }}"
        keep_newer: "{{ aether__on_hosts | default({}) | length > 0 }}"
        since: "{{ aether__noted.journal[0].at | default(0) }}"
      vars:
        aether__options: [aether_overrides, aether_state_overwrite, aether_restore_timeout]
      run_once: true
      register: aether__restored

    - name: Show the outcome
      ansible.builtin.debug:
        msg: "{{ aether__restored.msg }}"
      run_once: true

- name: Keep the cluster's state on the hosts
  ansible.builtin.import_playbook: keeper.yml

- name: Verify the cluster
  ansible.builtin.import_playbook: verify.yml
