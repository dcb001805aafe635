# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# A former name of remove_node.yml.
- name: Remove members
  ansible.builtin.import_playbook: remove_node.yml
