# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Stop the member
  ansible.builtin.import_tasks: change.yml
  vars: {aether__reboot_phase: before}

- name: Patch and reboot the host
  block:
    - name: Patch and reboot the host
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_reboot
        rolespec_validate: false  # check_inventory.yml has done that
  always:
    - name: Start the member, also if its maintenance has failed
      ansible.builtin.import_tasks: change.yml
      vars: {aether__reboot_phase: after}
