# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Upgrade the members to the Aether version in aether_jar. Versions do not mix, so this is a full
# restart with a downtime. The playbook asks for a confirmation first.
#
# Phases, each with its files:
# 1. Check the inventory and the options.
#      playbooks/check_inventory.yml
# 2. Lock the cluster, ask every member, and plan the restart, or refuse.
#      roles/aether_plan/tasks/plan.yml
# 3. Ask for a confirmation, and save the state.
#      roles/aether_plan/tasks/confirm.yml
# 4. Copy the new JAR to the hosts, while the members keep running.
#      roles/aether_plan/tasks/prepare_host.yml
# 5. Stop all nodes, start them as a new cluster, and restore the state. If that fails, roll back.
#      playbooks/form_anew.yml
# 6. Install or update the keepers, which save the cluster's state.
#      playbooks/keeper.yml
# 7. Check that all members are healthy and all slices active, and release the lock.
#      playbooks/verify.yml
- name: Upgrade the members
  ansible.builtin.import_playbook: change_members.yml
  vars:
    aether_change: upgrade
    aether__playbook: upgrade
