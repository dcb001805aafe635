# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Plan the change
  ansible.builtin.import_tasks: plan.yml

- name: Install Aether where a node starts
  ansible.builtin.import_role:
    name: pragmatica.aether.aether_install
    tasks_from: install.yml
  when: aether__host_plan.installs

- name: Prepare the certificates where a node starts
  ansible.builtin.include_role:
    name: pragmatica.aether.aether_tls
    tasks_from: certificates.yml
  when: aether__host_plan.needs_certificates

- name: Finish the preparation of the hosts
  ansible.builtin.import_tasks: after_install.yml
