# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# For _aether_choice, in a playbook without a plan.
- name: Look for saved states on the hosts that can be reached
  pragmatica.aether._aether_host_info:
  become: true
  timeout: 60  # ssh waits for minutes if its host has died during an open connection
  ignore_errors: true
  vars:
    aether__if_reachable: true
    ansible_pipelining: "{{ hostvars[inventory_hostname].ansible_pipelining | default(true) }}"
  register: aether__host
