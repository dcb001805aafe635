# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# After the lock is released, because the keepers look at the cluster then. aether__outcome is the
# result of the change. A switchover still holds its lock here.
- name: Warn if no keeper saves the change
  pragmatica.aether._aether_saved:
    keeper_port: "{{ aether_keeper_port | default(9186) }}"
  run_once: true
  failed_when: false  # the outcome of the change counts
  when:
    - aether__outcome is changed and not ansible_check_mode
    - aether_keeper | default(true) | bool and aether__stage is not defined
