# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Find out what the change means for the host
  pragmatica.aether._aether_plan:
    reaches_old_host: "{{ aether__has_play_for_old_host is defined and aether__is_in_limit }}"
  vars:
    aether__is_in_limit: "{{ aether_old_host is defined and aether_old_host in aether__in_limit }}"
    aether__in_limit: "{{ query('ansible.builtin.inventory_hostnames', ansible_limit | default('all')) }}"
  register: aether__for_host
