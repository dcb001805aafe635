# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Add the hosts of the inventory that are not members yet, one or several. Every other member is restarted once, with the new peer list.
# On 1.0.0-rc4 all nodes stop and the cluster forms anew. The play asks first.
- name: Add the new nodes
  ansible.builtin.import_playbook: change_members.yml
  vars:
    aether_change: add
