# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Write a certificate of the private authority
  ansible.builtin.import_tasks: main.yml
  vars:
    aether_tls: true
    aether_api: runbook
