# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Install the library that creates keys
  ansible.builtin.include_role:
    name: pragmatica.aether.aether_install
    tasks_from: packages.yml
    apply: {ignore_errors: true}  # a host that has it needs no package manager
  vars:
    aether__packages: ["{{ aether_tls_cryptography_package }}"]
  when: aether_tls_cryptography_package | length > 0

- name: Create the folder of the key
  ansible.builtin.file:  # noqa: risky-file-permissions (aether_install sets them)
    path: "{{ aether_config_dir }}"
    state: directory

- name: Create the key and the certificate of the node
  ansible.builtin.import_tasks: certificate.yml
  vars:
    aether__owner: "{{ aether_node_id }}"
    aether__path: "{{ aether_config_dir }}/node"
    aether__user: "{{ aether__key_owner | default(aether_user) }}"
    aether__group: "{{ aether__key_group | default(aether_user_group) }}"
    aether__names: ["{{ aether__kind }}:{{ aether__address }}", "DNS:localhost", "IP:127.0.0.1"]

# It is written with the node's other files, so that a rollback has the previous one.
- name: Keep the certificate for the node's next start
  ansible.builtin.set_fact:
    aether__node_certificate: "{{ aether__signed.certificate | default('', true) }}"
