# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Boot the sandbox's hosts
  hosts: localhost
  connection: local
  gather_facts: false
  vars:
    shared_sandbox: "{{ lookup('ansible.builtin.env', 'MOLECULE_PROJECT_DIRECTORY') }}/tests/sandbox/hosts.py"
    shared_pool: "mol-{{ lookup('ansible.builtin.env', 'MOLECULE_SCENARIO_NAME') }}"
    shared_factor: "{{ lookup('ansible.builtin.env', 'AETHER_SANDBOX_TIME_FACTOR') or 1 }}"
  tasks:
    - name: Boot the hosts
      ansible.builtin.command:
        argv: "{{ [shared_sandbox, 'up', shared_pool] + (molecule_yml.platforms | map(attribute='name') | list) }}"
      register: shared_hosts
      changed_when: true

    - name: Build the simulated node's JAR
      ansible.builtin.command:
        argv:
          - "{{ shared_sandbox }}"
          - jar
          - --release=rc4+time_factor={{ shared_factor }}
          - "{{ molecule_ephemeral_directory }}/aether-node.jar"
      changed_when: true

    - name: Tell Molecule where they are
      ansible.builtin.copy:
        dest: "{{ molecule_instance_config }}"
        mode: "0600"
        content: |
          # Managed by Molecule
          {% for name, host in (shared_hosts.stdout | from_json).items() %}
          - {"instance": "{{ name }}", "address": "{{ host.ip }}", "user": "{{ host.user }}", "port": "{{ host.port }}", "identity_file": "{{ host.key }}"}
          {% endfor %}
