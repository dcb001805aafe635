# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
aether__package_manager: "{{ 'dnf' if ansible_facts.pkg_mgr in ['dnf5', 'yum'] else ansible_facts.pkg_mgr }}"
aether__reboot_is_due: "{{ aether_reboot == 'always' or aether__reboot_check.is_required | default(false) }}"
