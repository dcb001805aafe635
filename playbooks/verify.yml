# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Check that the cluster is complete, and every slice active and reachable.
# Show its table, and return the cluster's lock.
# At the end of a change, the minimum of each slice is enough.
- name: Check the inventory
  ansible.builtin.import_playbook: check_inventory.yml

- name: Verify the cluster
  hosts: "{{ aether__hosts | default(aether_group | default('aether_nodes')) }}"
  strategy: linear
  any_errors_fatal: false
  timeout: 0
  gather_facts: false
  max_fail_percentage: 0
  vars:
    aether__earlier: "{{ hostvars | pragmatica.aether.results_of(inventory_hostname) }}"
    # Members that only a restart helps.
    aether__stuck: "{{ aether__to_restart if aether__to_restart and aether__earlier.is_planned else [] }}"
    aether__to_restart: "{{ aether__settled.restart | default([]) }}"
    # In a cluster that is not complete, no other member may be ready to take the traffic.
    aether__restarts_gracefully: "{{ aether_graceful | default(false) | bool and aether__health.failure is undefined }}"
    aether__settled: "{{ aether__health.failure | default(aether__health) }}"
  tasks:
    - name: Wait until the cluster is complete
      ansible.builtin.import_tasks: tasks/complete.yml

    # A new cluster without a leader may need the restart of several members, one after the other.
    - name: Restart members that only a restart helps
      ansible.builtin.include_tasks: tasks/restart_stuck.yml
      loop: "{{ [4, 3, 2, 1, 0] if aether__stuck else [0] }}"  # Ansible is slow to skip an empty loop
      loop_control: {loop_var: aether__restarts_left}
      when: aether__stuck | length > 0

    # Those of this run, and those that had to wait until the cluster was up.
    - name: End the drains of this change
      pragmatica.aether.aether_drain:
        state: settled
        members: "{{ aether__earlier.plan.members or omit }}"
        retired: "{{ aether__earlier.plan.retired or omit }}"
      run_once: true
      register: aether__drains_ended
      when: aether__earlier.plan.steps | length > 0 and not ansible_check_mode

    - name: Look at the members and the slices
      ansible.builtin.import_tasks: tasks/read_status.yml

    - name: Repair the routes after a change
      ansible.builtin.include_tasks: tasks/repair_routes.yml
      when:
        - (aether__status.routes.problems + aether__status.routes.extra_instances) | length > 0
        - aether__earlier.is_planned

    # However else a run ends, a callback returns the lock.
    - name: Return the cluster's lock
      ansible.builtin.import_role:
        name: pragmatica.aether.aether_lock
        tasks_from: free.yml

    - name: Check that requests and messages reach every slice
      ansible.builtin.fail:
        msg: |-
          Requests or messages do not reach every slice:
          {% for sentence in aether__status.routes.problems %}
          - {{ sentence }}
          {% endfor %}
          The play status shows which play helps. [lost_routes]
      run_once: true
      when:
        - aether__status.routes.problems | length > 0
        - not (ansible_check_mode and aether__earlier.is_planned)

    - name: Check that every slice is active
      ansible.builtin.assert:
        that: not aether__lacks_some or aether__has_enough
        success_msg: "{{ aether__earlier.closing_table + aether__notes + aether__warnings }}"
        fail_msg: |-
          Not every slice is active:
          {% for sentence in aether__earlier.unsettled %}
          - {{ sentence }}
          {% endfor %}
          The play status shows which play helps. [not_settled]
      vars:
        aether__notes: "{{ aether__earlier.closing_notes }}"
        aether__lacks_some: "{{ not (aether__status.settled or ansible_check_mode) }}"
        # A change is done although the product withholds an instance. The table names it, and what helps.
        aether__has_enough: "{{ aether__earlier.is_planned and aether__status.has_minimum }}"
        aether__warning: "Warning: each slice has its minimum, but not every instance is active."
        aether__warnings: "{{ ['', aether__warning] if aether__lacks_some else [] }}"
      run_once: true
