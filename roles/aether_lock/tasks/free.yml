# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Return the cluster's lock
  pragmatica.aether._aether_lock:
    state: freed
    path: "{{ aether_lock_path }}"
  become: true
  ignore_unreachable: true
  delegate_to: "{{ aether__item }}"
  loop: "{{ aether__lock_hosts if aether__lock_wanted else [] }}"
  loop_control: {loop_var: aether__item}
