# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Form a cluster from the hosts in the inventory, or start the members that are down. A running
# member is restarted only if nothing else repairs it, for example if it hangs.
#
# Three founders start together, and the other nodes join them. If the cluster has halted or lost
# its power, playbooks/form_anew.yml forms it again, and restores what the keepers have saved.
#
# Phases, each with its files:
# 1. Check the inventory and the options.
#      playbooks/check_inventory.yml
# 2. Lock the cluster, ask every member, and plan which nodes start, or refuse.
#      roles/aether_plan/tasks/for_playbook.yml
#      roles/aether_plan/tasks/plan.yml
# 3. Check the new hosts, and install Java and Aether on them.
#      roles/aether_preflight/tasks/one_batch.yml
#      roles/aether_plan/tasks/prepare_host.yml
# 4. Start the nodes. This play has serial: 1, and stops at the first host that fails.
#      "Change the members, one at a time" in playbooks/change_members.yml
#      roles/aether_roll/tasks/step.yml
# 5. If a step restarts a member, check the quorum directly before the stop. Other steps have no
#    quorum check, because a cluster that is starting has no majority yet.
#      roles/aether_roll/tasks/node.yml
# 6. Install or update the keepers, which save the cluster's state.
#      playbooks/keeper.yml
# 7. Check that all members are healthy and all slices active, and release the lock.
#      playbooks/verify.yml
- name: Start the members
  ansible.builtin.import_playbook: change_members.yml
  vars:
    aether_change: start
    aether__playbook: site
