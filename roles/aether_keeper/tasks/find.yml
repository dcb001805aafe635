# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Sets aether__on_hosts to the newest saved state on the hosts, and aether__is_on_most_hosts to
# whether a majority of them has a saved state. The states of aether__ignored_hosts do not count.

# A new host has no such folder, and find would warn about it.
- name: Look for the folder of the saved states
  ansible.builtin.stat:
    path: "{{ aether_keeper_dir }}"
  become: true
  ignore_unreachable: true
  register: aether__states_folder

- name: Look for saved states on the hosts
  ansible.builtin.find:
    paths: "{{ aether_keeper_dir }}"
    file_type: directory
    patterns: &states "{{ aether__keeper_cluster | regex_replace('[^A-Za-z0-9_.-]', '_') }}-????????T??????Z-*"
  become: true
  ignore_unreachable: true
  register: aether__found
  when: aether__states_folder.stat.exists | default(false)

- name: Look on the hosts of the other batches
  when: aether__other_batches | default([]) is truthy
  block:
    - name: Look for saved states on the other hosts
      ansible.builtin.find:
        paths: "{{ aether__given_dir or '/var/lib/aether-state' }}"
        file_type: directory
        patterns: *states
      vars:
        aether__given_dir: "{{ lookup('pragmatica.aether._variable', 'aether_keeper_dir', host=aether__item, default='') }}"
      delegate_to: "{{ aether__item }}"
      delegate_facts: true
      # Ansible renders delegate_to before it skips a task, so the list must exist.
      loop: "{{ aether__other_batches | default([inventory_hostname], true) }}"
      loop_control: {loop_var: aether__item}
      become: true
      ignore_unreachable: true
      register: aether__keeper_visits

    - name: Note the states of the other hosts
      ansible.builtin.set_fact:
        aether__found: "{{ aether__visit }}"
      delegate_to: "{{ aether__visit.aether__item }}"
      delegate_facts: true
      loop: "{{ aether__keeper_visits.results }}"
      loop_control: {loop_var: aether__visit, label: "{{ aether__visit.aether__item }}"}

- name: Choose the newest saved state
  ansible.builtin.set_fact:
    aether__on_hosts: "{{ aether__states | pragmatica.aether.newest_state(members=aether__size | int) }}"
    aether__is_on_most_hosts: "{{ aether__states | pragmatica.aether.newest_state(most=true) is truthy }}"
  vars:
    aether__size: "{{ aether__keeper_members | length }}"
    aether__hosts: "{{ aether__keeper_members | map(attribute='host') | select('in', ansible_play_hosts) }}"
    aether__files: "{{ aether__hosts | map('extract', hostvars, 'aether__found') | map(attribute='files', default=[]) }}"
    aether__no_files: "{{ dict.fromkeys(aether__ignored_hosts | default([]), []) }}"
    aether__states: "{{ dict(aether__hosts | zip(aether__files)) | combine(aether__no_files) }}"
  run_once: true
