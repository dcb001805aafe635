# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Create the user and the folders of the node
  ansible.builtin.include_role:
    name: pragmatica.aether.aether_install
    tasks_from: install.yml
  vars:
    aether__wanted_release: "{{ aether__adoption.members[inventory_hostname].release }}"
    aether__sha256: ""  # no JAR comes from the controller

- name: Keep the node's files, and copy its JARs
  pragmatica.aether._aether_adopt:
