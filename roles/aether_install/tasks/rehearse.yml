# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Refuse a rehearsal without a JAR
  ansible.builtin.fail:
    msg: A rehearsal needs the JAR on the controller. Set aether_jar, or aether_jar_url with aether_jar_sha256. [jar]
  when: (aether__jar ~ aether__jar_url) | length == 0

- name: Verify the JAR on the controller
  ansible.builtin.import_tasks: verify.yml

- name: Refuse a host with an April build
  pragmatica.aether._aether_host_info:
  become: true
  vars: {aether__if_reachable: true}

- name: Start three nodes, and try what the playbooks rely on (some minutes)
  pragmatica.aether._aether_rehearsal:
    jar: "{{ aether__local_jar }}"
    directory: "{{ aether_bundle_dir | default(omit) }}"
  become: true
  register: aether__rehearsal

- name: Show what this JAR does
  ansible.builtin.debug:
    msg: "{{ aether__rehearsal.table + [aether__rehearsal.msg] }}"
  when: not ansible_check_mode

- name: Say that check mode starts no node
  ansible.builtin.debug:
    msg: Nothing is tried in check mode. Run the playbook without --check.
  when: ansible_check_mode

- name: Fail if a row is not good
  ansible.builtin.fail:
    msg: "{{ aether__rehearsal.msg }}"
  when: aether__rehearsal.not_good | default([]) | length > 0
