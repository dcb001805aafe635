# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Refuse a role of an earlier release
  ansible.builtin.fail:
    msg: >-
      The role aether_service is gone. To write a node's configuration, use the play rolling_restart, or in a play of your own
      the roles aether_plan and aether_roll, as playbooks/change_members.yml does. No changes were made. [former_name]
