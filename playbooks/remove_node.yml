# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Remove members: -e aether_remove=n5,n4. Keep their hosts in the inventory for this run, and take
# them out afterwards. If a host is lost for good, add -e aether_remove_dead=true. Such a host need
# not be in the inventory. To delete the node's files from its host, add -e aether_purge=true.
#
# On 1.0.0-rc4, no member restarts: two members stop, one after the other, and their seats close.
# plugins/module_utils/cluster/members/live_change.py orders these steps.
#
# Phases, each with its files:
# 1. Check the inventory and the options.
#      playbooks/check_inventory.yml
# 2. Lock the cluster, ask every member, and plan the order of the steps, or refuse.
#      roles/aether_plan/tasks/for_playbook.yml
#      roles/aether_plan/tasks/plan.yml
# 3. Ask for a confirmation, and lower the instance counts for the smaller cluster and its drains.
#      roles/aether_plan/tasks/confirm.yml
# 4. Stop the members that leave, and restart the others with the shorter peer list. This play has
#    serial: 1, and stops at the first host that fails.
#      "Change the members, one at a time" in playbooks/change_members.yml
#      roles/aether_roll/tasks/step.yml
# 5. In each step, check the quorum before the drain, directly before the stop, and after the step.
#      roles/aether_roll/tasks/sequence.yml (before the drain)
#      roles/aether_roll/tasks/node.yml (before the stop)
#      roles/aether_roll/tasks/step.yml (after)
# 6. Install or update the keepers, which save the cluster's state.
#      playbooks/keeper.yml
# 7. Check that all members are healthy and all slices active, and release the lock.
#      playbooks/verify.yml
- name: Remove members
  ansible.builtin.import_playbook: change_members.yml
  vars:
    aether_change: remove
    aether__playbook: remove_node
