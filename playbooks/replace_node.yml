# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Replace a member with a new host: -e aether_replace=ID. The new host is in aether_nodes, with the
# old id (aether_node_id) or a new one. The old host is not in that group.
#
# Two nodes with one id must never run. So either let the playbook stop the old node for good, with
# -e aether_old_host=INVENTORY_NAME, or declare its host dead, with -e aether_confirm_dead=ID. If a
# host that was declared dead comes back, run the same command with aether_old_host.
#
# Phases, each with its files:
# 1. Check the inventory and the options.
#      playbooks/check_inventory.yml
# 2. Lock the cluster, ask every member, and plan the order of the steps, or refuse.
#      roles/aether_plan/tasks/for_playbook.yml
#      roles/aether_plan/tasks/plan.yml
# 3. With aether_old_host: check that the cluster survives losing the old member, and stop it for
#    good once the new host is installed.
#      roles/aether_plan/tasks/replace.yml
#      playbooks/stop_old_member.yml
# 4. Start the new node, and wait until it has the old member's seat.
#      "Change the members, one at a time" in playbooks/change_members.yml
#      roles/aether_roll/tasks/step.yml
# 5. Install or update the keepers, which save the cluster's state.
#      playbooks/keeper.yml
# 6. Check that all members are healthy and all slices active, and release the lock.
#      playbooks/verify.yml
- name: Replace the member
  ansible.builtin.import_playbook: change_members.yml
  vars:
    aether_change: replace
    aether__playbook: replace_node
