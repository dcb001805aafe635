# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: List five members
  ansible.builtin.import_playbook: five_members.yml

- name: Grow to five members
  ansible.builtin.import_playbook: ../../playbooks/add_node.yml

- name: Verify that the nodes have joined, and that the quorum is kept
  ansible.builtin.import_playbook: ../../playbooks/verify.yml
