# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Restore a saved state into a running cluster: the newest one that the hosts have, or -e aether_state_path=DIRECTORY, on the controller or, with
# -e aether_state_host=NAME, on that host. Only what is missing is sent.
# Where the cluster has something newer, the play refuses and shows the difference; -e aether_state_overwrite=true overwrites it.
# With -e aether_state_discard=true, it gives up a lost state on the hosts instead of restoring it.
- name: Check the inventory
  ansible.builtin.import_playbook: check_inventory.yml

# Nodes take data only when they found a cluster. It comes first, so that no slice runs without it.
- name: Compare the saved data with that of the cluster
  hosts: "{{ aether_group | default('aether_nodes') if aether__is_given else [] }}"
  strategy: linear
  any_errors_fatal: false
  timeout: 0
  gather_facts: false
  vars:
    aether__is_discard: "{{ aether_state_discard | default(false) | bool }}"
    aether__is_restore: "{{ aether__stage is not defined and not aether__is_discard }}"
    aether__is_given: "{{ aether_state_path | default('') is truthy and aether__is_restore }}"
  tasks:
    - name: Look for entities, streams and topics that the cluster lacks
      pragmatica.aether._aether_archive:
        state: compared
        path: "{{ aether_state_path }}"
        host: "{{ lookup('pragmatica.aether._variable', 'aether_state_host') }}"
        allow_data_loss: "{{ lookup('pragmatica.aether._variable', 'aether_allow_data_loss') }}"
      run_once: true
      register: aether__data

    - name: Check that the state can be restored, before any node stops
      pragmatica.aether.aether_state:
        path: "{{ aether_state_path }}"
        overrides: "{{ lookup('pragmatica.aether._variable', 'aether_overrides') }}"
        overwrite: "{{ lookup('pragmatica.aether._variable', 'aether_state_overwrite') }}"
        allow_starting: "{{ lookup('pragmatica.aether._variable', 'aether_allow_starting') }}"
      environment:
        PYTHONPATH: /opt/{{ aether_keeper_service_name | default('aether-keeper') }}  # reads TOML before Python 3.11
      become: "{{ aether_state_host | default('') is truthy }}"
      delegate_to: "{{ aether_state_host | default(omit, true) }}"
      check_mode: true
      changed_when: false
      run_once: true
      when: aether__data.path is truthy

    - name: Show what happens to the data
      ansible.builtin.debug:
        msg: "{{ aether__data.lines }}"
      run_once: true
      when: aether__data.lines is truthy

# Without hosts, none of its plays runs.
- name: Restart the cluster with the saved data
  ansible.builtin.import_playbook: change_members.yml
  vars:
    aether_change: full_restart
    aether__playbook: restore_state
    aether__restored_hosts: "{{ groups[aether_group | default('aether_nodes')] | default([]) }}"
    aether__their_variables: "{{ aether__restored_hosts | map('extract', hostvars | default({})) }}"
    aether__compared: "{{ aether__their_variables | map(attribute='aether__data', default={}) }}"
    aether__saved_data: "{{ aether__compared | map(attribute='path', default='') | select | first | default('') }}"
    aether__hosts: "{{ aether__restored_hosts if aether__saved_data else [] }}"

- name: Restore the state
  hosts: "{{ aether__hosts | default(aether_group | default('aether_nodes')) }}"
  strategy: linear
  any_errors_fatal: false
  timeout: 0
  gather_facts: false
  vars:
    ansible_pipelining: "{{ hostvars[inventory_hostname].ansible_pipelining | default(true) }}"
    aether__given_path: "{{ aether_state_path | default('') }}"
    aether__needs_hosts: "{{ aether__given_path is falsy or aether_state_discard | default(false) | bool }}"
  tasks:
    - name: Look for saved states on the hosts
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_keeper
        tasks_from: inspect.yml
      when: aether__needs_hosts

    - name: Choose the saved state
      pragmatica.aether._aether_choice:
        moment: on_request
      run_once: true
      register: aether__choice

    - name: Take the cluster's lock
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_lock
      vars:
        aether__playbook: restore_state
        aether__extra_lock_seconds: 480  # instances may take minutes to start

    - name: Discard the saved state
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_keeper
        tasks_from: discard.yml
      when: inventory_hostname in aether__choice.discards

    - name: Show the choice
      ansible.builtin.debug:
        msg: "{{ aether__choice.lines }}"
      run_once: true
      when: aether__choice.lines is truthy

    - name: Restore the state and wait until every slice is active
      pragmatica.aether.aether_state:
        path: "{{ aether__choice.path }}"
        max_instances: "{{ aether__max_instances | default(0) }}"
        overrides: "{{ lookup('pragmatica.aether._variable', 'aether_overrides') }}"
        overwrite: "{{ lookup('pragmatica.aether._variable', 'aether_state_overwrite') }}"
        timeout: "{{ lookup('pragmatica.aether._variable', 'aether_restore_timeout') }}"
        allow_starting: "{{ lookup('pragmatica.aether._variable', 'aether_allow_starting') }}"
      environment:
        PYTHONPATH: /opt/{{ aether_keeper_service_name | default('aether-keeper') }}  # reads TOML before Python 3.11
      # On a host only root can read it. Without a host it is on the controller, where become has no effect.
      become: "{{ aether__choice.host is truthy }}"
      delegate_to: "{{ aether__choice.host or omit }}"
      run_once: true
      register: aether__restored
      when: aether__choice.path is truthy

    - name: Show the outcome
      ansible.builtin.debug:
        msg: "{{ aether__of_copy if aether__stage is defined else aether__with_table }}"
      vars:
        aether__with_table: "{{ aether__restored.msg.splitlines() + [''] + aether__restored.table }}"
        # The folder of a switchover is temporary, and its plan has named what is not copied.
        aether__of_copy: "{{ aether__restored.msg.splitlines() | map('replace', aether__given_path, aether_from) | list }}"
      run_once: true
      when: aether__choice.path is truthy

    - name: Return the cluster's lock
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_lock
        tasks_from: free.yml

    - name: Check that the keepers save the change
      ansible.builtin.import_tasks: tasks/check_saved.yml
      vars:
        aether__outcome: "{{ aether__restored }}"
