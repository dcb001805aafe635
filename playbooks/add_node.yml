# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Add the hosts of the inventory that are not members yet, two at a time. No member restarts. The
# phases are those of "Adding a Node" in Aether's scaling runbook.
#
# Phases, each with its files:
# 1. Check the prerequisites: the inventory, the cluster's health, and the new hosts and their
#    network. Lock the cluster, and plan the steps, or refuse.
#      roles/aether_plan/tasks/plan.yml
#      plugins/module_utils/cluster/members/live_change.py
# 2. Install Java and Aether on the new hosts, and let the members admit them.
#      roles/aether_plan/tasks/prepare_host.yml
# 3. Start the new nodes: open two seats, and start two nodes.
#      "Start the nodes that get their seats together" in playbooks/change_members.yml
#      roles/aether_roll/tasks/step.yml
# 4. Verify that the nodes have joined. If they get no seats, stop them, and close the seats.
#      roles/aether_roll/tasks/node.yml
# 5. Install or update the keepers, which save the cluster's state.
#      playbooks/keeper.yml
# 6. Verify the quorum: every member is healthy.
#      roles/aether_verify/tasks/complete.yml
# 7. Rebalance the slices: raise the instance counts, wait for the instances, and release the lock.
#      roles/aether_verify/tasks/main.yml
- name: Add the new nodes
  ansible.builtin.import_playbook: change_members.yml
  vars:
    aether_change: add
    aether__playbook: add_node
