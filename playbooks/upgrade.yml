# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Restart the members that run another release than the inventory names (aether_jar), one at a time, the leader last.
# To 1.0.0-rc4 and from there on, all nodes stop and the cluster forms anew. The play asks first.
- name: Upgrade the members
  ansible.builtin.import_playbook: change_members.yml
  vars:
    aether_change: upgrade
