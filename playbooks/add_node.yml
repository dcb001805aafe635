# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Add the hosts of the inventory that are not members yet. Every old member restarts with the new
# peer list, because a node reads that list only when it starts.
#
# On 1.0.0-rc4, no member restarts: the cluster opens two seats, and two new nodes take them.
# plugins/module_utils/cluster/members/live_change.py orders these steps.
#
# Phases, each with its files:
# 1. Check the inventory and the options.
#      playbooks/check_inventory.yml
# 2. Lock the cluster, ask every member, and plan the order of the steps, or refuse.
#      roles/aether_plan/tasks/for_playbook.yml
#      roles/aether_plan/tasks/plan.yml
#      plugins/module_utils/generations/alpha/order/ordering.py
# 3. Check the new hosts, and install Java and Aether on them.
#      roles/aether_preflight/tasks/one_batch.yml
#      roles/aether_plan/tasks/prepare_host.yml
# 4. If no member has room for a drain: start one new node first, so that it
#    can take the instances of each member that restarts.
#      "Start a new node before any member stops" in playbooks/change_members.yml
# 5. Restart the old members, and start the new nodes, in the order of the plan. This play has
#    serial: 1, and stops at the first host that fails.
#      "Change the members, one at a time" in playbooks/change_members.yml
#      roles/aether_roll/tasks/step.yml
# 6. In each step, check the quorum before the drain, directly before the stop, and after the step.
#      roles/aether_roll/tasks/sequence.yml (before the drain)
#      roles/aether_roll/tasks/node.yml (before the stop)
#      roles/aether_roll/tasks/step.yml (after)
# 7. Install or update the keepers, which save the cluster's state.
#      playbooks/keeper.yml
# 8. Raise the instance counts, check that all members are healthy and all slices active, and
#    release the lock.
#      playbooks/verify.yml
- name: Add the new nodes
  ansible.builtin.import_playbook: change_members.yml
  vars:
    aether_change: add
    aether__playbook: add_node
