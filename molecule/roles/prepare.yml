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

    - name: Copy the play of the three roles from README
      ansible.builtin.copy:
        dest: "{{ roles_project }}/readme.yml"
        content: "{{ roles_blocks | select('search', 'aether_roll') | first }}"
        mode: "0644"
      vars:
        roles_readme: "{{ lookup('ansible.builtin.file', roles_clone ~ '/README.md') }}"
        roles_blocks: "{{ roles_readme | regex_findall('(?s)```yaml(.*?)```') }}"

    - name: Copy the examples from the READMEs of the roles
      ansible.builtin.copy:
        dest: "{{ roles_project }}/examples.yml"
        mode: "0644"
        content: |
          {% for role in ['aether_install', 'aether_tls', 'aether_service', 'aether_plan'] %}
          {{ lookup('ansible.builtin.file', roles_clone ~ '/roles/' ~ role ~ '/README.md').split('```yaml')[1].split('```')[0] }}
          {% endfor %}

    - name: Copy the simulated node's JAR
      ansible.builtin.copy:
        src: "{{ molecule_ephemeral_directory }}/aether-node.jar"
        dest: "{{ roles_project }}/files/"
        mode: "0644"
