# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# For all hosts of the cluster, so that a new node is admitted everywhere before it starts.
- name: Bring the packet filters up to date
  pragmatica.aether._aether_firewall:
    phase: before_steps
  run_once: true
