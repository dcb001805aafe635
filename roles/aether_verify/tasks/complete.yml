# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Wait until the cluster is complete
  pragmatica.aether.aether_quorum_check:
    require: "{{ aether__run_end.require }}"
    timeout: 60
    settle_timeout: "{{ aether__run_end.settle_timeout }}"
    members: "{{ aether__run_end.members or omit }}"
  run_once: true
  when: aether__run_end.awaits_members
  register: aether__health
  failed_when: lookup('pragmatica.aether._gate', 'stays_incomplete')
