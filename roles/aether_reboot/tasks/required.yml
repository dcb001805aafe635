# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check whether the host must and may reboot
  pragmatica.aether._aether_patching:
    state: reboot_checked
    manager: "{{ aether__package_manager if aether_reboot == 'if_required' else omit }}"
  register: aether__reboot_check
