# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Form a cluster of the hosts in the inventory, or start members that are down. A running member is not restarted.
# On 1.0.0-rc4 it also forms a cluster anew that has halted or lost its power, and puts the keepers' state back.
- name: Start the members
  ansible.builtin.import_playbook: change_members.yml
  vars:
    aether_change: start
