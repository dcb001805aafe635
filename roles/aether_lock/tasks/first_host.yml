# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# If two runs begin together, one is refused here, before it touches the other hosts.
- name: Take the lock on the first host
  pragmatica.aether._aether_lock:
    doing: "{{ aether__lock_request.doing }}"
    seconds: "{{ aether__lock_request.seconds }}"
    instead_of: "{{ aether__lock_request.instead_of }}"
    leaving: "{{ aether__lock_request.leaving }}"
    path: "{{ aether__lock_request.path }}"
  become: true
  ignore_unreachable: true
  ignore_errors: true  # else a host that is unreachable here ends the play on all others. The next task shows errors
  run_once: true
  register: aether__lock_first
  when: aether__lock_wanted
