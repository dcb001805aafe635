# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Install the package nftables
  ansible.builtin.include_tasks:
    file: packages.yml
    apply: {ignore_errors: true}  # the task that loads the filter says what to do
  vars:
    aether__packages: [nftables]
