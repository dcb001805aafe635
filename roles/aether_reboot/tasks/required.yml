# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Ask the system whether a reboot is required
  ansible.builtin.command:
    cmd: "{{ 'dnf needs-restarting --reboothint' if aether__uses_dnf else 'test ! -e /run/reboot-required' }}"
  register: aether__reboot_check
  changed_when: false
  failed_when: aether__reboot_check.rc not in [0, 1]
  check_mode: false
