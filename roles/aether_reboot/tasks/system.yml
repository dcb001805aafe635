# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Find the package manager
  ansible.builtin.setup:
    gather_subset: ["!all", "!min", pkg_mgr]
  when: ansible_facts.pkg_mgr is not defined

- name: Refuse a host without apt or dnf
  ansible.builtin.assert:
    that: aether__package_manager in ['apt', 'dnf']
    fail_msg: >-
      {{ inventory_hostname }} has neither apt nor dnf. Upgrade its packages in aether_maintenance_tasks,
      and set aether_reboot to always or never. [bad_input]
    quiet: true
