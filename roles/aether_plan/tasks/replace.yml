# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Two nodes with one id must never run. So the old one is stopped for good, before the new one starts.
# A member that still serves stops as late as possible, in playbooks/stop_old_member.yml.
- name: Refuse an unknown old host
  ansible.builtin.assert:
    that: aether_old_host in groups['all'] | difference(groups[aether__group])
    fail_msg: >-
      No changes were made. The inventory has no host {{ aether_old_host }} outside of {{ aether__group }}.
      Add the old host to another group, such as ungrouped, and name it with -e aether_old_host=NAME. If it is
      gone for good, use -e aether_confirm_dead={{ aether_replace }} instead. [no_old_host]
    quiet: true
  run_once: true

# It has left the group, but its node still runs with the group's ports, TLS and folders,
# and its host needs the group's ssh settings.
- name: Give the old host the variables of the cluster
  ansible.builtin.set_fact:
    "{{ item }}": "{{ lookup('ansible.builtin.vars', item) }}"  # noqa: var-naming[no-jinja]
  loop: "{{ hostvars | pragmatica.aether._shared_variables(groups[aether__group], aether_old_host) }}"
  delegate_to: "{{ aether_old_host }}"
  delegate_facts: true
  run_once: true
  no_log: true

- name: Look at the old host
  pragmatica.aether._aether_host_info:
    service: "{{ aether__old_service }}"
    refuse_foreign: true
  delegate_to: "{{ aether_old_host }}"
  run_once: true
  register: aether__old

- name: Find out whether the old node gets a step
  ansible.builtin.import_tasks: host_plan.yml

# Two clusters may use the same ids.
- name: Refuse to stop a node that is not the member to replace
  ansible.builtin.assert:
    that: aether__problem | length == 0
    fail_msg: No changes were made. {{ aether__problem }} Correct aether_old_host. [wrong_old_host]
    quiet: true
  vars:
    aether__replacement: ["{{ aether__group }}", "{{ aether_old_host }}", "{{ aether_replace }}", "{{ aether__old }}"]
    aether__problem: "{{ hostvars | pragmatica.aether._wrong_old_host(groups, *aether__replacement) }}"
  run_once: true

- name: Give the old host the id of its node
  ansible.builtin.set_fact:
    aether_node_id: "{{ aether_replace }}"
  delegate_to: "{{ aether_old_host }}"
  delegate_facts: true
  run_once: true

- name: Let the new hosts through the packet filters for the test of the network
  pragmatica.aether._aether_firewall:
    phase: before_probes
  run_once: true

# Afterwards the cluster has one member less until the new one runs.
- name: Check the new host
  ansible.builtin.include_role:
    name: pragmatica.aether.aether_preflight
    rolespec_validate: false  # check_inventory.yml has done that
  vars:
    aether_preflight_key_role: VIEWER
    aether_leaving: "{{ [aether_replace] | difference(aether__members | map(attribute='id')) }}"

- name: Check that the cluster survives losing the old member
  pragmatica.aether.aether_quorum_check:
    # The inventory has the new host instead of the old one.
    endpoints: "{{ (aether__remaining + aether__leaving) | map(attribute='endpoint') }}"
    without: ["{{ aether_replace }}"]
  vars:
    aether__remaining: "{{ aether__members | rejectattr('id', 'eq', aether_replace) }}"
    aether__leaving: "{{ hostvars | pragmatica.aether.members([aether_old_host]) }}"
  run_once: true
  when: aether__old.active  # else its successor may have the seat already

- name: Refuse to stop a member whose successor could not join
  ansible.builtin.assert:
    that: not (aether__old.lacks_adapter and aether__old.active)
    fail_msg: >-
      No changes were made. {{ aether_replace }} runs without the admission adapter, so no successor can join.
      One full_restart, with a downtime, or one switchover converts the cluster. [no_adapter]
    quiet: true
  run_once: true

- name: Refuse a successor with another cluster secret
  ansible.builtin.assert:
    that: aether__old.secret_digest in ['', aether__secret | hash('sha256')]
    fail_msg: >-
      No changes were made. {{ aether_replace }} runs with another aether_cluster_secret than the inventory has, so its
      successor could not connect. Restore the previous secret. Only full_restart changes it. [other_secret]
    quiet: true
  vars:
    aether__secret: "{{ aether_cluster_secret | default('') | string | trim(aether__file_ends) }}"
    aether__file_ends: "\uFEFF\r\n"  # the node gets the secret without them
  run_once: true
  when: aether__old.last_id | default('') | length > 0

- name: Stop an old node that gets no step
  when: "'hand_over' not in aether__host_plan.parts"
  block:
    # The plan would refuse this only when the old node is stopped.
    - name: Check that the members have the JARs of their slices
      pragmatica.aether._aether_slice_jars:
      run_once: true

    - name: Stop the old node for good
      ansible.builtin.import_tasks: fence.yml
