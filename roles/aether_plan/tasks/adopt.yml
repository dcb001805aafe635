# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Before the members are asked: the inventory may not have their ports and keys yet.
- name: Read the node that runs on the host
  pragmatica.aether._aether_adopt_info:
  register: aether__running
  no_log: true  # it has the node's secrets
  ignore_unreachable: true  # the next task names the host

- name: Compare the nodes with the inventory
  pragmatica.aether._aether_adopt_check:
  run_once: true
  register: aether__adoption
