# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check the variables
  ansible.builtin.import_tasks: ../../aether_install/tasks/settings.yml

- name: Look at the host
  ansible.builtin.include_role:
    name: pragmatica.aether.aether_install
    tasks_from: look.yml

- name: Check the files of the node
  pragmatica.aether._aether_node_files:
    state: checked

- name: Install Aether on a new host
  ansible.builtin.include_role:
    name: pragmatica.aether.aether_install
    tasks_from: install.yml
  when: aether__host.release is falsy and aether__wanted_release is defined

- name: Install nftables for the packet filter
  ansible.builtin.include_role:
    name: pragmatica.aether.aether_install
    tasks_from: nftables.yml
  when:
    - lookup('pragmatica.aether._variable', 'aether_firewall', default=true)
    - not aether__host.firewall.has_nft

- name: Install git for Aether's own backup
  ansible.builtin.include_role:
    name: pragmatica.aether.aether_install
    tasks_from: git.yml
  when: aether__host.lacks_git

- name: Close the ports to strangers
  pragmatica.aether._aether_firewall:
    phase: for_own_node
  throttle: 1

- name: Write the files of the node
  pragmatica.aether._aether_node_files:
    state: written
  when: aether__host.release is truthy or not ansible_check_mode  # else it lacks the user and the JAR
