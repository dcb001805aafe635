# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Restart every member, one at a time, the leader last. Each gets the configuration from the
# inventory, and keeps its Aether version. To restart only some members, use --limit. To resume
# after a failure, add the option aether_since that the playbook prints.
#
# Phases, each with its files:
# 1. Check the inventory and the options.
#      playbooks/check_inventory.yml
# 2. Lock the cluster, ask every member, and plan the order of the restarts, or refuse.
#      roles/aether_plan/tasks/for_playbook.yml
#      roles/aether_plan/tasks/plan.yml
# 3. Restart the members. This play has serial: 1, and stops at the first host that fails.
#      "Change the members, one at a time" in playbooks/change_members.yml
#      roles/aether_roll/tasks/step.yml
# 4. In each step, check the quorum before it, directly before the drain and the stop, and after it.
#      roles/aether_roll/tasks/sequence.yml (before)
#      roles/aether_roll/tasks/node.yml (before the drain)
#      roles/aether_roll/tasks/step.yml (after)
# 5. Install or update the keepers, which save the cluster's state.
#      playbooks/keeper.yml
# 6. Check that all members are healthy and all slices active, and release the lock.
#      playbooks/verify.yml
- name: Restart the members
  ansible.builtin.import_playbook: change_members.yml
  vars:
    aether_change: restart
    aether__playbook: rolling_restart
