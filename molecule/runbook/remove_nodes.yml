# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: List five members
  ansible.builtin.import_playbook: five_members.yml

- name: Drain and stop two members, and close their seats
  ansible.builtin.import_playbook: ../../playbooks/remove_node.yml
  vars:
    aether_remove: [app-5, app-4]
