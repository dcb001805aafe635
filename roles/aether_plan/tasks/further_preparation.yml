# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Install Java, the user and the folders without the inventory's JAR
  ansible.builtin.include_role:
    name: pragmatica.aether.aether_install
    tasks_from: install.yml
  vars:
    aether__wanted_release: "{{ aether__host_plan.prepares_for_build }}"
    aether__sha256: ""  # the build comes from a member
  when: aether__host_plan.prepares_for_build is truthy

- name: Install nftables for the packet filter
  ansible.builtin.include_role:
    name: pragmatica.aether.aether_install
    tasks_from: nftables.yml
  when: "'nftables' in aether__host_plan.parts"

- name: Install git for Aether's own backup
  ansible.builtin.include_role:
    name: pragmatica.aether.aether_install
    tasks_from: git.yml
  when: "'git' in aether__host_plan.parts"

- name: Copy the release that the members run
  ansible.builtin.include_tasks: copy_release.yml
  when: aether__host_plan.release_from is truthy and not ansible_check_mode

- name: Keep needrestart from restarting the nodes
  ansible.builtin.import_role:
    name: pragmatica.aether.aether_install
    tasks_from: needrestart.yml
  when: "'needrestart' in aether__host_plan.parts"

- name: Prepare the step of the old host
  ansible.builtin.include_tasks: hand_over.yml
  when: "'hand_over' in aether__host_plan.parts"
