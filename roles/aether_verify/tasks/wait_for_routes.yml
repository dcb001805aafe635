# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# An instance is active before every member knows its routes.
- name: Give the members time to learn the routes
  ansible.builtin.pause:
    seconds: 10

- name: Look at the members and the slices again
  ansible.builtin.import_tasks: read_status.yml
