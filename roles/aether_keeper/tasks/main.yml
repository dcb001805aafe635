# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check the variables
  ansible.builtin.import_tasks: ../../aether_install/tasks/settings.yml

- name: Install the keeper, and restore a saved state
  ansible.builtin.import_tasks: service.yml
