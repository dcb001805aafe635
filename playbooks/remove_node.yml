# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Remove members, two at a time: -e aether_remove=n5,n4. Keep their hosts in the inventory for this
# run, and take them out afterwards. If a host is lost for good, add -e aether_remove_dead=true. Such
# a host need not be in the inventory. To delete the node's files from its host, add
# -e aether_purge=true. The phases are those of "Removing a Node" in Aether's scaling runbook.
#
# Phases, each with its files:
# 1. Verify that the quorum will hold: lock the cluster, and plan the steps, or refuse.
#      roles/aether_plan/tasks/plan.yml
#      plugins/module_utils/cluster/members/live_change.py
# 2. Ask for a confirmation.
#      roles/aether_plan/tasks/confirm.yml
# 3. Drain and stop each member that leaves, and check the quorum before and after that. The second
#    stop of a pair closes both seats. This play has serial: 1, and stops at the first failure.
#      "Change the members, one at a time" in playbooks/change_members.yml
#      roles/aether_roll/tasks/step.yml
# 4. Update the keepers, which save the cluster's state.
#      playbooks/keeper.yml
# 5. Verify the remaining cluster's health, lower the instance counts, and release the lock.
#      playbooks/verify.yml
- name: Remove members
  ansible.builtin.import_playbook: change_members.yml
  vars:
    aether_change: remove
    aether__playbook: remove_node
