# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Make the user's folder
  hosts: localhost
  gather_facts: false
  vars:
    roles_clone: "{{ lookup('ansible.builtin.env', 'MOLECULE_PROJECT_DIRECTORY') }}"
    roles_project: "{{ molecule_ephemeral_directory }}/project"
    roles_installed: "{{ molecule_ephemeral_directory }}/installed"
  tasks:
    - name: Install the collection
      ansible.builtin.command:
        argv: [ansible-galaxy, collection, install, --force, --offline, -p, "{{ roles_installed }}", "{{ roles_clone }}"]
      changed_when: true

    - name: Create the folder
      ansible.builtin.file:
        path: "{{ roles_project }}/files"
        state: directory
        mode: "0700"

    - name: Copy the examples from the READMEs
      ansible.builtin.copy:
        dest: "{{ roles_project }}/{{ item.key }}.yml"
        mode: "0644"
        content: |
          {% for role in item.value %}
          {{ lookup('ansible.builtin.file', roles_clone ~ '/roles/' ~ role ~ '/README.md').split('```yaml')[1].split('```')[0] }}
          {% endfor %}
      loop:
        - {key: aether_roll, value: [aether_roll]}
        - {key: other_examples, value: [aether_install, aether_tls, aether_service, aether_plan]}

    - name: Build the simulated node's JAR
      ansible.builtin.command:
        argv: ["{{ roles_clone }}/tests/sandbox/hosts.py", jar, --api=runbook, "{{ roles_project }}/files/aether-node.jar"]
      changed_when: true

    - name: Create the certificate authority
      ansible.builtin.command:
        cmd: >-
          openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 365 -keyout ca.key -out ca.pem
          -subj /CN=authority -addext keyUsage=critical,keyCertSign
        chdir: "{{ roles_project }}/files"
      changed_when: true

    - name: Issue the certificates
      ansible.builtin.include_tasks: tasks/issue.yml
      loop: [client, n1, n2, n3]

- name: Let the simulated nodes form a cluster with TLS
  hosts: aether_nodes
  gather_facts: false
  become: true
  tasks:
    - name: Set the switches of the node
      ansible.builtin.copy:
        dest: /etc/aether-sim.json
        content: "{{ {'time_factor': 0.2, 'formation': 'ok', 'tls_forms': true} | to_json }}"
        mode: "0644"
