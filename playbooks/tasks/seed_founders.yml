# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# While no node runs. aether__founders: the members that found the next cluster.
# A failure is final: a rollback would need the same data. The archives stay as they are.
- name: Take the best copy of each partition from the hosts' archives
  pragmatica.aether._aether_archive:
    state: seeded
    sources: "{{ aether__plan.plan.reached }}"
    founders: "{{ aether__founders }}"
    path: "{{ aether__saved_data | default('') }}"
    allow_data_loss: "{{ lookup('pragmatica.aether._variable', 'aether_allow_data_loss') }}"
  run_once: true
