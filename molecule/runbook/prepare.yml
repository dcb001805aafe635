# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Form a cluster of three
  ansible.builtin.import_playbook: ../../playbooks/site.yml

- name: Build the application
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Write the blueprint and the JARs
      ansible.builtin.command:
        argv:
          - "{{ ansible_playbook_python }}"
          - "{{ playbook_dir }}/../../tests/sandbox/example_shop.py"
          - "{{ molecule_ephemeral_directory }}"
      changed_when: true

- name: Deploy the application
  ansible.builtin.import_playbook: ../../playbooks/deploy.yml
  vars:
    aether_blueprint: "{{ molecule_ephemeral_directory }}/shop.toml"

- name: Leave a change half done, for converge.yml to finish
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Press Ctrl-C when add_node begins its first step
      ansible.builtin.command:
        argv:
          - "{{ ansible_playbook_python }}"
          - "{{ playbook_dir }}/interrupt.py"
          - Starting step 1 of
          - ansible-playbook
          - --inventory={{ molecule_ephemeral_directory }}/inventory
          - "{{ playbook_dir }}/converge.yml"
      changed_when: true
