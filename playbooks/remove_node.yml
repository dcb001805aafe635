# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Remove members: -e aether_remove=n5,n4. Their hosts are still in the inventory; take them out of it afterwards.
# A host that is gone for good: -e aether_remove_dead=true. To delete the node's files on its host: -e aether_purge=true.
# On 1.0.0-rc4 all nodes stop and the cluster forms anew.
- name: Remove members
  ansible.builtin.import_playbook: change_members.yml
  vars:
    aether_change: remove
