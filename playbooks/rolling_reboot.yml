# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Patch and reboot every host, one at a time, the leader last. With --limit only these hosts.
# -e aether_upgrade_packages=true upgrades all packages first, -e aether_maintenance_tasks=FILE runs your own tasks.
# With -e aether_reboot=if_required, a host reboots only if its system asks for that.
- name: Reboot the hosts
  ansible.builtin.import_playbook: change_members.yml
  vars:
    aether_change: restart
    aether__reboots: true
