# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Patch and reboot every host, one at a time, the leader last. To do only some hosts, use --limit.
# -e aether_upgrade_packages=true upgrades all packages first, and -e aether_maintenance_tasks=FILE
# runs your own tasks. With -e aether_reboot=if_required, a host reboots only if its system asks for
# that.
#
# Phases, each with its files:
# 1. Check the inventory and the options.
#      playbooks/check_inventory.yml
# 2. Lock the cluster, find the hosts that need maintenance, and plan their order, or refuse.
#      roles/aether_plan/tasks/for_playbook.yml
#      roles/aether_reboot/tasks/plan.yml
# 3. Stop each member, patch and reboot its host, and start the member again. This play has serial:
#    1, and stops at the first host that fails.
#      "Change the members, one at a time" in playbooks/change_members.yml
#      roles/aether_roll/tasks/step.yml
#      roles/aether_roll/tasks/reboot.yml
# 4. In each step, check the quorum before it, directly before the drain and the stop, and after it.
#      roles/aether_roll/tasks/sequence.yml (before)
#      roles/aether_roll/tasks/node.yml (before the drain)
#      roles/aether_roll/tasks/step.yml (after)
# 5. Install or update the keepers, which save the cluster's state.
#      playbooks/keeper.yml
# 6. Check that all members are healthy and all slices active, and release the lock.
#      playbooks/verify.yml
- name: Reboot the hosts
  ansible.builtin.import_playbook: change_members.yml
  vars:
    aether_change: restart
    aether__reboots: true
    aether__playbook: rolling_reboot
