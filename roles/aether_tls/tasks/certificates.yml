# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Only a private authority needs tasks before the node's files can be made.
- name: Check what the private authority needs
  ansible.builtin.include_tasks: collection.yml
  when: aether_tls_own_ca | length > 0

- name: Get the node's certificate from the private authority
  ansible.builtin.include_tasks: sign.yml
  when: aether_tls_own_ca | length > 0
