# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
aether__uses_dnf: "{{ ansible_facts.pkg_mgr in ['dnf', 'dnf5', 'yum'] }}"
# Both commands of required.yml end with 1 if a reboot is required.
aether__reboot_is_due: "{{ aether_reboot == 'always' or aether__reboot_check.rc | default(0) != 0 }}"
