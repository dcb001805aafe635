# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Take over a cluster that was installed by hand: one member at a time, the leader last, with the release and the configuration that it runs.
# With --check it prints the variables that the inventory needs for that.
- name: Take over the members
  ansible.builtin.import_playbook: change_members.yml
  vars:
    aether_change: adopt
    aether__playbook: adopt
