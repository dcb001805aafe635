# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Refuse a host without git
  ansible.builtin.fail:
    msg: >-
      {{ inventory_hostname }} has no git, which Aether's own backup needs. The node does not start without it.
      Install git, or set aether_java_install to true. [no_git]
  when: not aether_java_install | bool

- name: Install the package git
  ansible.builtin.include_tasks: packages.yml
  vars:
    aether__packages: [git]
