# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Check whether the hosts are ready for a cluster, or for growing one. All findings are in one list. Changes nothing.
- name: Check the inventory
  ansible.builtin.import_playbook: check_inventory.yml
  vars:
    aether__new_hosts: true

- name: Check the hosts
  hosts: "{{ aether_group | default('aether_nodes') }}"
  strategy: linear
  any_errors_fatal: false
  timeout: 0
  gather_facts: false
  become: true
  max_fail_percentage: 0
  environment: {TMPDIR: /dev/shm}  # with pipelining, a host with a full disk is examined, too
  vars:
    ansible_pipelining: "{{ hostvars[inventory_hostname].ansible_pipelining | default(true) }}"
  pre_tasks:
    # The findings say what is wrong with these variables, or with the JAR.
    - name: Download the JAR, to learn its release
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_install
        tasks_from: verify.yml
        rolespec_validate: false  # check_inventory.yml has done that
      vars:
        aether__lists_findings: true
      when:
        - lookup('pragmatica.aether._variable', 'aether_jar_url', default='') | length > 0
        - aether_jar | default('') | length == 0
        - aether_jar_sha256 | default('') is match('[0-9A-Fa-f]{64}$')
  roles:
    - role: pragmatica.aether.aether_preflight
