# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Recover a cluster that has lost its majority for good, with a full restart of the hosts that are
# left. If the lost hosts are back, run site instead.
#
# Name the lost members with -e aether_remove=ID -e aether_remove_dead=true. Their hosts need not be
# in the inventory any more.
#
# Phases, each with its files:
# 1. Check the inventory and the options.
#      playbooks/full_restart.yml
#      playbooks/check_inventory.yml
# 2. Lock the cluster, and show what the members and the keepers still have of the state. Refuse if
#    the cluster has its majority.
#      roles/aether_plan/tasks/for_playbook.yml
#      roles/aether_plan/tasks/state.yml
# 3. Ask for a confirmation, and save the state.
#      roles/aether_plan/tasks/confirm.yml
# 4. Stop all nodes at once. No quorum check comes first, because the quorum is already lost.
#      "Stop every node" in playbooks/form_anew.yml
# 5. Start the nodes as a new cluster, the first three together and the others with serial: 1, and
#    restore the state.
#      playbooks/form_anew.yml
#      roles/aether_roll/tasks/step.yml
# 6. Install or update the keepers, which save the cluster's state.
#      playbooks/keeper.yml
# 7. Check that all members are healthy and all slices active, and release the lock.
#      playbooks/verify.yml
- name: Recover the cluster
  ansible.builtin.import_playbook: full_restart.yml
  vars:
    aether_recover: true
    aether__playbook: recover
