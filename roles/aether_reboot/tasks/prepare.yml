# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# After plan.yml, while the member still serves. The lists of the plan may be hours old by now.
- name: Download the updates
  pragmatica.aether._aether_patching:
    manager: "{{ aether__package_manager }}"
    releasever: "{{ aether_dnf_releasever }}"
    state: downloaded
  register: aether__fetched_updates
  when: aether_upgrade_packages | bool and not ansible_check_mode
