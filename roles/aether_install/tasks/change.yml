# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Note that the next role must look at the host again
  ansible.builtin.set_fact:
    aether__checked: {}

- name: Install the release
  ansible.builtin.import_tasks: install.yml
  when: aether__brings_jar

- name: Install git for Aether's own backup
  ansible.builtin.include_tasks: git.yml
  when: aether__host.lacks_git

- name: Keep needrestart from restarting the node
  ansible.builtin.import_tasks: needrestart.yml
